package io.culver.transfer.migration;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.eclipse.angus.mail.imap.protocol.ListInfo;
import org.eclipse.angus.mail.imap.protocol.Namespaces;
import org.jspecify.annotations.Nullable;

/**
 * The prefix of users' own folders on the other server: on some, {@code Sent} is called {@code
 * INBOX.Sent}. RFC 2342
 */
final class RemoteNamespace {
    private static final String INBOX = "INBOX";

    private final List<Prefix> prefixes;

    private RemoteNamespace(List<Prefix> prefixes) {
        this.prefixes = prefixes;
    }

    static RemoteNamespace of(RemoteConnection connection, List<ListInfo> listed)
            throws IOException {
        return connection.hasCapability("NAMESPACE") ? of(connection.namespaces()) : guess(listed);
    }

    /** The shortest prefix of the user's own folders. */
    String ownPrefix() {
        return prefixes.reversed().stream()
                .filter(Prefix::isOwn)
                .map(Prefix::text)
                .findFirst()
                .orElse("");
    }

    static RemoteNamespace of(Namespaces response) {
        List<Prefix> prefixes = new ArrayList<>();
        add(prefixes, response.personal, true);
        add(prefixes, response.otherUsers, false);
        add(prefixes, response.shared, false);
        // The longest matching prefix wins; of two equal ones, the user's own, which is first.
        prefixes.sort(Comparator.comparingInt((Prefix it) -> -it.text().length()));
        return new RemoteNamespace(prefixes);
    }

    /**
     * For a server without the NAMESPACE command: if all folders are below INBOX, then {@code
     * INBOX} and the separator are the prefix.
     */
    static RemoteNamespace guess(List<ListInfo> listed) {
        List<ListInfo> others =
                listed.stream().filter(it -> !it.name.equalsIgnoreCase(INBOX)).toList();
        boolean isBelow =
                !others.isEmpty()
                        && others.stream().allMatch(it -> begins(it.name, INBOX + it.separator));
        return new RemoteNamespace(
                isBelow
                        ? List.of(new Prefix(INBOX + others.getFirst().separator, true))
                        : List.of(new Prefix("", true)));
    }

    private static void add(
            List<Prefix> prefixes, Namespaces.Namespace @Nullable [] namespaces, boolean isOwn) {
        if (namespaces != null) {
            for (Namespaces.Namespace each : namespaces) {
                prefixes.add(new Prefix(each.prefix, isOwn));
            }
        }
    }

    /**
     * A folder's name without the prefix; empty if the folder is shared or belongs to another user.
     */
    Optional<String> own(String name) {
        if (name.equalsIgnoreCase(INBOX)) {
            return Optional.of(INBOX);
        }
        for (Prefix prefix : prefixes) {
            if (begins(name, prefix.text())) {
                String rest = name.substring(prefix.text().length());
                boolean isOther = rest.isEmpty() || rest.equalsIgnoreCase(INBOX);
                return prefix.isOwn() ? Optional.of(isOther ? name : rest) : Optional.empty();
            }
        }
        return Optional.of(name);
    }

    /** Ignores case, because the name INBOX does. RFC 9051 §5.1 */
    private static boolean begins(String name, String prefix) {
        return name.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private record Prefix(String text, boolean isOwn) {}
}
