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

/**
 * What an index costs: to build it, and to keep its copy while the user deletes one old message a
 * day.
 */
final class Indexes {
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

    /** Counts from the day after the first sweep. */
    private static double dailyUploads(Lab lab, WholeCulver server, AccountId account) {
        int days = lab.size(15, 29);

        double uploaded = 0;
        for (int day = -2; day < days; day++) {
            try (ImapClient session = server.inbox("ada")) {
                Sessions.expunge(
                        session,
                        Integer.toString(1 + Math.floorMod(day * 389, Sessions.count(session))));
                Sessions.checkpoint(session);
            }
            lab.clock().jump(Duration.ofDays(1).plusMinutes(1));
            uploaded += sweep(server, account);
        }
        if (uploaded == 0) {
            lab.figures().fail("the index was never purged");
        }
        return uploaded / (days - 1);
    }

    /** Returns the octets that a purge has uploaded, but for the first, which never waits. */
    private static double sweep(WholeCulver server, AccountId account) {
        IndexCopy before = copy(server, account);
        server.sweep(account);
        awaitPurge(server, account);
        IndexCopy after = copy(server, account);
        if (before.purged().equals(ModSeq.ZERO) || after.purged().equals(before.purged())) {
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
        Lab.await(() -> isPurged(copy(server, account), due));
    }

    private static boolean isPurged(IndexCopy copy, ModSeq loss) {
        return copy.files().isEmpty() || !loss.isAfter(copy.purged());
    }

    private static IndexCopy copy(WholeCulver server, AccountId account) {
        return new UpkeepCalls(server.channel(), account).copy();
    }
}
