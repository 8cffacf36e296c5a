package io.culver.perf.day;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** A mail program in use. It repeats a command on a new connection if the old one has ended. */
final class MailProgram implements Worker {
    private static final int ATTEMPTS = 3;
    private static final int PAGE = 50;
    private static final int DOWNLOAD = 200;

    /** Words of the generated mail, and one that it lacks. */
    private static final List<String> WORDS = List.of("harbour", "invoice", "meeting", "zeppelin");

    private final Connection connection;
    private final Tally tally;

    MailProgram(Connection connection, Tally tally) {
        this.connection = connection;
        this.tally = tally;
    }

    @Override
    public void run(Task task) throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Session session = connection.session();
            try {
                session.command(
                        text(
                                task.command(),
                                session.exists().count(),
                                ThreadLocalRandom.current()));
                tally.succeeded(task.command(), task.planned());
                return;
            } catch (Setback e) {
                connection.met(e);
                if (!e.endedConnection()) {
                    if (task.command() == Command.SELECT) {
                        connection.close(); // no mailbox is selected now. RFC 9051 §6.3.2
                    }
                    return;
                }
            }
        }
        tally.abandoned(task.command());
    }

    private static String text(Command command, int exists, RandomGenerator random) {
        return switch (command) {
            case SELECT -> "SELECT INBOX";
            case STATUS -> "STATUS Sent (MESSAGES UIDNEXT UNSEEN)";
            case NOOP -> "NOOP";
            case FETCH_PAGE -> on("FETCH", PAGE, exists, random) + " (UID FLAGS ENVELOPE)";
            case FETCH_MESSAGE -> on("FETCH", 1, exists, random) + " BODY.PEEK[]";
            case DOWNLOAD -> on("FETCH", DOWNLOAD, exists, random) + " BODY.PEEK[]";
            case STORE ->
                    on("STORE", 1, exists, random)
                            + (random.nextBoolean() ? " +" : " -")
                            + "FLAGS (\\Seen)";
            case SEARCH -> "SEARCH TEXT " + WORDS.get(random.nextInt(WORDS.size()));
            case SORT -> "SORT (SUBJECT) UTF-8 ALL";
            case DELIVERY, LOGIN, CONNECT, FETCH_NEW, NOTICE ->
                    throw new IllegalArgumentException("not for a mail program: " + command);
        };
    }

    /** A command on up to {@code count} neighbouring messages. */
    private static String on(String name, int count, int exists, RandomGenerator random) {
        if (exists == 0) {
            return "UID " + name + " 1"; // an empty mailbox has no valid message number
        }
        int first = 1 + random.nextInt(Math.max(1, exists - count + 1));
        return name + " " + first + ":" + Math.min(exists, first + count - 1);
    }

    @Override
    public void close() {
        connection.close();
    }
}
