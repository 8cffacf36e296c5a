package io.culver.perf.day;

import io.culver.perf.measure.MailMixture;
import io.culver.sample.MailGenerator;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Fills the INBOX of accounts before a day. */
public final class Inboxes {
    private static final int SEED = 7;

    /** Different messages of each account; the others are copies, which share their storage. */
    private static final int DIFFERENT = 20;

    private static final int MAX_COPIES = 1000;
    private static final int ATTEMPTS = 6;
    private static final int AT_ONCE = 16;

    private Inboxes() {}

    /** Generated mail that is the same in every run. */
    static List<byte[]> mail(int count) {
        return mail(count, MailMixture.chosen());
    }

    private static List<byte[]> mail(int count, MailMixture mixture) {
        var generator = new MailGenerator(new Random(SEED));
        return Stream.generate(() -> mixture.next(generator).octets()).limit(count).toList();
    }

    /**
     * Adds messages until each INBOX has that many.
     *
     * @param onFilled gets the index of each account that is done, from any thread
     * @throws IllegalStateException if the server refuses again and again
     */
    public static void fill(
            Servers servers, List<Login> accounts, int messages, IntConsumer onFilled)
            throws InterruptedException {
        List<byte[]> mail = mail(Math.min(messages, DIFFERENT), MailMixture.OLD);
        Crew.forEach(
                accounts.size(),
                AT_ONCE,
                index -> {
                    fill(servers, accounts.get(index), index, messages, mail);
                    onFilled.accept(index);
                });
    }

    private static void fill(
            Servers servers, Login login, int turn, int messages, List<byte[]> mail)
            throws InterruptedException {
        var backoff = new Backoff();
        for (int attempt = 1; ; attempt++) {
            try (Session session = Session.inbox(servers, login, turn + attempt)) {
                fill(session, messages, mail);
                session.logout();
                return;
            } catch (Setback e) {
                if (attempt == ATTEMPTS) {
                    throw new IllegalStateException(
                            "cannot fill " + login + ": " + e.getMessage(), e);
                }
                backoff.pause();
            }
        }
    }

    private static void fill(Session session, int messages, List<byte[]> mail) throws Setback {
        int stored = session.exists().count();
        if (stored == 0 && messages > 0) {
            session.append(mail);
            stored = mail.size();
        }
        while (stored < messages) {
            int copies = Math.min(Math.min(stored, MAX_COPIES), messages - stored);
            session.command("COPY 1:" + copies + " INBOX");
            stored += copies;
        }
    }
}
