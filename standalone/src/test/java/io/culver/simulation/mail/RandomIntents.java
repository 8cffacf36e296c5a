package io.culver.simulation.mail;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Chooses random commands for a simulated user. */
final class RandomIntents {
    private static final List<String> NAMES = List.of("INBOX", "INBOX", "INBOX", "a", "a/b", "b");
    private static final List<String> FLAGS = List.of("\\Seen", "\\Deleted", "\\Flagged", "$Work");

    private final RandomGenerator random;
    private final String client;
    private int messages;

    RandomIntents(RandomGenerator random, String client) {
        this.random = random;
        this.client = client;
    }

    String flag() {
        return FLAGS.get(random.nextInt(FLAGS.size()));
    }

    String name() {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    /** A command that makes sense for the mailbox as the client sees it, if there is one. */
    Optional<Intent> next(ClientState state) {
        List<Long> uids = some(state.uids());
        int draw = random.nextInt(100);
        if (draw < 30) {
            return Optional.of(append(name()));
        }
        if (draw < 42) {
            return Optional.of(mailboxChange());
        }
        if (uids.isEmpty()) {
            return Optional.empty();
        }
        if (draw < 75) {
            return Optional.of(store(state, uids));
        }
        if (draw < 84) {
            return Optional.of(new Intent.Expunge(state.mailbox, uids));
        }
        return Optional.of(new Intent.Copy(state.mailbox, uids, name(), random.nextBoolean()));
    }

    Intent.Append append(String mailbox) {
        List<Intent.Mail> all =
                IntStream.rangeClosed(0, random.nextInt(3) == 0 ? random.nextInt(3) : 0)
                        .mapToObj(_ -> new Intent.Mail(client + "-" + ++messages, flags()))
                        .toList();
        return new Intent.Append(mailbox, all);
    }

    private Intent mailboxChange() {
        return switch (random.nextInt(7)) {
            case 0, 1, 2 -> new Intent.Create(name());
            case 3 -> new Intent.Delete(name());
            case 4 -> new Intent.Rename(name(), name());
            case 5 -> new Intent.Annotate(name(), client + random.nextInt(3));
            default -> new Intent.Subscribe(name(), random.nextBoolean());
        };
    }

    private Intent.Store store(ClientState state, List<Long> uids) {
        Intent.How how = List.of(Intent.How.values()).get(random.nextInt(3));
        Set<String> flags = flags();
        OptionalLong condition =
                random.nextInt(4) == 0 && state.highest > 0
                        ? OptionalLong.of(1 + random.nextLong(state.highest))
                        : OptionalLong.empty();
        if (flags.isEmpty()) {
            flags.add("\\Seen");
        }
        return new Intent.Store(state.mailbox, uids, how, flags, condition);
    }

    private Set<String> flags() {
        Set<String> flags = new TreeSet<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            flags.add(FLAGS.get(random.nextInt(FLAGS.size())));
        }
        return flags;
    }

    private List<Long> some(List<Long> uids) {
        if (uids.isEmpty()) {
            return uids;
        }
        int first = random.nextInt(uids.size());
        int count = 1 + random.nextInt(random.nextInt(4) == 0 ? uids.size() : 2);
        return uids.subList(first, Math.min(uids.size(), first + count));
    }

    /** The IMAP command for an intent, without its tag. */
    static String command(Intent intent) {
        return switch (intent) {
            case Intent.Append it -> throw new IllegalArgumentException(it.toString());
            case Intent.Store it -> {
                String condition =
                        it.unchangedSince().isPresent()
                                ? "(UNCHANGEDSINCE " + it.unchangedSince().getAsLong() + ") "
                                : "";
                yield "UID STORE %s %s%sFLAGS (%s)"
                        .formatted(
                                ClientState.set(it.uids()),
                                condition,
                                it.how().sign,
                                String.join(" ", it.flags()));
            }
            case Intent.Expunge it -> "UID EXPUNGE " + ClientState.set(it.uids());
            case Intent.Copy it ->
                    "UID %s %s %s"
                            .formatted(
                                    it.isMove() ? "MOVE" : "COPY",
                                    ClientState.set(it.uids()),
                                    it.target());
            case Intent.Create it -> "CREATE " + it.name();
            case Intent.Delete it -> "DELETE " + it.name();
            case Intent.Rename it -> "RENAME " + it.from() + " " + it.to();
            case Intent.Annotate it ->
                    "SETMETADATA %s (/private/comment \"%s\")".formatted(it.name(), it.comment());
            case Intent.Subscribe it ->
                    (it.isSubscribed() ? "SUBSCRIBE " : "UNSUBSCRIBE ") + it.name();
        };
    }
}
