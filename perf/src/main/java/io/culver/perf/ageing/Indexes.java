package io.culver.perf.ageing;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.server.WholeCulver;
import io.culver.perf.server.grpc.UpkeepCalls;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What an index costs: to build it, and to keep its copy while the user deletes one old message a
 * day.
 */
final class Indexes {
    /** The retention, one wait for a purge, and a margin. */
    private static final int DAYS = 20;

    /** A purge that has lost a race waits for the next round of sweeping to request it again. */
    private static final int QUESTIONS_PER_ROUND = 80;

    private Indexes() {}

    static void run(Lab lab) throws IOException, InterruptedException {
        try (WholeCulver server = lab.server(Lab.KEYSPACE)) {
            server.set("search.attachments", true);
            server.set("mailbox.retention", "2d");
            server.start();
            AccountId account = server.add("ada");
            int count = lab.size(100, 1_000);
            server.deliver("ada", new BenchmarkMail(MailMixture.chosen()).messages(count));
            var _ = rebuild(server); // warms the JVMs up
            lab.figures().add("index-ms", (double) rebuild(server).toMillis() / count);
            Lab.await(() -> !copy(server, account).files().isEmpty());
            double octets =
                    copy(server, account).files().stream()
                            .mapToDouble(it -> it.size().octets())
                            .sum();
            lab.figures().add("index-octets", octets / count);
            lab.figures().atMost("index-uploads", dailyUploads(lab, server, account) / octets, 0.1);
            lab.figures()
                    .atMost("discarded-copies", server.count("search_copies_discarded_total"), 0);
        }
    }

    private static Duration rebuild(WholeCulver server) {
        Duration before = server.processorTime();
        var _ = server.run("search rebuild", "{'account':'ada'}");
        return server.processorTime().minus(before);
    }

    /** Counts whole periods, from the first purge, which never waits, to the last. */
    private static double dailyUploads(Lab lab, WholeCulver server, AccountId account) {
        NavigableMap<Integer, Double> purges = new TreeMap<>();
        for (int day = 0; day < DAYS; day++) {
            try (ImapClient session = server.inbox("ada")) {
                Sessions.expunge(
                        session,
                        Integer.toString(1 + Math.floorMod(day * 389, Sessions.count(session))));
                Sessions.checkpoint(session);
            }
            lab.clock().jump(Duration.ofDays(1).plusMinutes(1));
            double uploaded = sweep(server, account);
            if (uploaded > 0) {
                purges.put(day, uploaded);
            }
        }
        if (purges.size() < 2) {
            throw new IllegalStateException("the index was purged only on days " + purges.keySet());
        }
        int first = purges.firstKey();
        return purges.tailMap(first, false).values().stream().mapToDouble(it -> it).sum()
                / (purges.lastKey() - first);
    }

    /** Returns the octets that a purge has uploaded. */
    private static double sweep(WholeCulver server, AccountId account) {
        IndexCopy before = copy(server, account);
        server.sweep(account);
        awaitPurge(server, account);
        IndexCopy after = copy(server, account);
        if (after.purged().equals(before.purged())) {
            return 0;
        }
        return after.files().stream()
                .filter(it -> !before.files().contains(it))
                .mapToDouble(it -> it.size().octets())
                .sum();
    }

    /** Waits until the copy has the purge that is due, if any is. */
    static void awaitPurge(WholeCulver server, AccountId account) {
        ModSeq due = new UpkeepCalls(server.channel(), account).dueLoss();
        var questions = new AtomicInteger();
        Lab.await(() -> {
            if (questions.incrementAndGet() % QUESTIONS_PER_ROUND == 0) {
                server.sweep(account);
            }
            return isPurged(copy(server, account), due);
        });
    }

    private static boolean isPurged(IndexCopy copy, ModSeq loss) {
        return copy.files().isEmpty() || !loss.isAfter(copy.purged());
    }

    private static IndexCopy copy(WholeCulver server, AccountId account) {
        return new UpkeepCalls(server.channel(), account).copy();
    }
}
