package io.culver.transfer.migration;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds imported messages that the other server lists under a new UID, because it renumbered them
 * or because the user moved them away and back. They are matched by content, and not imported
 * again.
 */
final class RenumberedMessages {
    private final Map<String, Deque<MigratedMessages.Entry>> unmatched = new HashMap<>();
    private final List<MigratedMessages.Entry> matched = new ArrayList<>();

    /**
     * @param unlisted imported messages whose old UIDs the server no longer lists
     */
    RenumberedMessages(Collection<MigratedMessages.Entry> unlisted) {
        unlisted.forEach(
                it -> unmatched.computeIfAbsent(it.sha256(), _ -> new ArrayDeque<>()).add(it));
    }

    /**
     * Matches a message of the server to an imported one. Each imported message is matched only
     * once.
     */
    boolean claim(String sha256) {
        Deque<MigratedMessages.Entry> entries = unmatched.get(sha256);
        if (entries == null || entries.isEmpty()) {
            return false;
        }
        matched.add(entries.remove());
        return true;
    }

    /** Returns the old entries that were matched since the last call. */
    List<MigratedMessages.Entry> drainMatched() {
        List<MigratedMessages.Entry> drained = List.copyOf(matched);
        matched.clear();
        return drained;
    }

    /** Returns the imported messages that have not been matched. */
    List<MigratedMessages.Entry> unmatched() {
        return unmatched.values().stream().flatMap(Deque::stream).toList();
    }
}
