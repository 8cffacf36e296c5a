package io.culver.standalone;

import io.culver.sample.MailGenerator;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.Exercise;
import io.culver.standalone.server.ImapSession;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Uses a server as busy clients do, so that the JVM records how its methods are used. With that, it
 * compiles them sooner after each start.
 */
final class TrainingLoad {
    private static final int CLIENTS = 12;
    private static final int IMPORTS = 8;
    private static final int PAGE = 20;

    private final Exercise exercise;
    private final Instant end;

    private TrainingLoad(Exercise exercise, Instant end) {
        this.exercise = exercise;
        this.end = end;
    }

    /** Adds an account to the server, and uses it for about this time. */
    static void run(InetSocketAddress server, AdministrationClient administration, Duration time)
            throws IOException {
        var exercise = new Exercise(server, administration);
        Instant begin = Instant.now();
        Instant third = begin.plus(time.dividedBy(3));
        exercise.fill();
        for (int i = 1; i < IMPORTS && Instant.now().isBefore(third); i++) {
            exercise.fill();
        }
        try (ImapSession session = exercise.logIn()) {
            session.command("CREATE Arriving");
            for (int round = 0; round == 0 || Instant.now().isBefore(third); round++) {
                exercise.download(session, round);
            }
        }
        if (time.isPositive()) {
            new TrainingLoad(exercise, begin.plus(time)).runClients();
        }
    }

    private void runClients() throws IOException {
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                var random = new SplittableRandom(i);
                clients.add(threads.submit(() -> work(random)));
            }
            for (Future<?> client : clients) {
                client.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("A client of the training run failed", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Void work(SplittableRandom random) throws IOException {
        var mail = new MailGenerator(random.split());
        try (var session = exercise.logIn()) {
            session.command("SELECT INBOX");
            while (Instant.now().isBefore(end)) {
                int draw = random.nextInt(100);
                if (draw < 20) {
                    session.append("Arriving", mail.next().octets());
                } else {
                    session.command(command(draw, 1 + random.nextInt(Exercise.MESSAGES - PAGE)));
                }
            }
        }
        return null;
    }

    private static String command(int draw, int message) {
        if (draw < 50) {
            return "FETCH " + message + " (FLAGS BODY.PEEK[])";
        }
        if (draw < 65) {
            return "FETCH " + message + ":" + (message + PAGE) + " (UID FLAGS ENVELOPE)";
        }
        if (draw < 75) {
            return "STORE " + message + " +FLAGS (\\Flagged)";
        }
        if (draw < 80) {
            return "SEARCH SUBJECT in";
        }
        if (draw < 82) {
            return "FETCH " + message + ":" + (message + PAGE) + " (BODY.PEEK[])";
        }
        if (draw < 83) {
            return "FETCH 1:* (UID FLAGS)";
        }
        return draw < 93 ? "STATUS Arriving (MESSAGES UIDNEXT UNSEEN)" : "NOOP";
    }
}
