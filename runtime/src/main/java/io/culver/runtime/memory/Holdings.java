package io.culver.runtime.memory;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * Who holds how much of a {@link TransferMemory}, sorted so that a loser is found without a scan. A
 * client is removed before it changes, and added again afterwards. Not thread-safe.
 */
final class Holdings {
    private final Map<Object, User> users = new HashMap<>();

    /** The users who have a client that can be ended. */
    private final NavigableSet<User> bySize =
            new TreeSet<>(
                    Comparator.<User>comparingLong(it -> it.needed)
                            .thenComparingLong(it -> -it.number));

    private final User all = new User();
    private long numbers;

    /** The sums of a user's clients. */
    final class User {
        private final long number = numbers++;

        /** The clients that can be ended, the longest silent first. */
        private final SequencedSet<TransferClient> awaited = new LinkedHashSet<>();

        long needed;
        long forSpeed;

        /** The part of {@link #needed} that belongs to clients which Culver does not wait for. */
        long atWork;

        Optional<TransferClient> longestSilent() {
            return awaited.stream().findFirst();
        }

        private void count(TransferClient client, int sign) {
            needed += sign * client.needed;
            forSpeed += sign * client.forSpeed;
            if (!client.isAwaited()) {
                atWork += sign * client.needed;
            } else if (sign > 0 && client.needed > 0) {
                awaited.add(client);
            } else {
                awaited.remove(client);
            }
        }
    }

    void add(TransferClient client) {
        count(client, 1);
    }

    void remove(TransferClient client) {
        count(client, -1);
    }

    private void count(TransferClient client, int sign) {
        if (client.needed + client.forSpeed == 0) {
            return;
        }
        User user = users.computeIfAbsent(client.user, _ -> new User());
        bySize.remove(user);
        user.count(client, sign);
        all.count(client, sign);
        if (!user.awaited.isEmpty()) {
            bySize.add(user);
        } else if (user.needed + user.forSpeed == 0) {
            users.remove(client.user);
        }
    }

    User of(Object user) {
        User known = users.get(user);
        return known == null ? new User() : known;
    }

    long needed() {
        return all.needed;
    }

    long forSpeed() {
        return all.forSpeed;
    }

    /** Whether any client can be ended. The next two methods require that. */
    boolean hasAwaited() {
        return !bySize.isEmpty();
    }

    User largestAwaited() {
        return bySize.getLast();
    }

    TransferClient longestSilent() {
        return all.awaited.getFirst();
    }
}
