package io.culver.perf.ageing;

import io.culver.model.AccountId;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.WholeCulver;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.time.Duration;

/** A user expunges very many messages at once. Later, the account is erased. */
final class LargeDeletion {
    private static final String SWEPT = "culver_sweeper_contents_total";
    private static final int MOST_ROUNDS = 100;
    private static final double UNUSED_IDS = 8_192;

    private LargeDeletion() {}

    static void run(Lab lab) throws IOException, InterruptedException {
        try (WholeCulver server = lab.server(Lab.KEYSPACE)) {
            server.set("search.indexing", "lazy");
            server.start();
            AccountId account = server.add("bob");

            int count = lab.size(21_000, 100_000);
            try (ImapClient session = server.inbox("bob")) {
                Sessions.appendTiny(session, count);
                Sessions.expunge(session, "1:*");
            }
            lab.clock().jump(Duration.ofDays(28));
            double before = statements(server);
            int rounds = 0;
            for (; server.count(SWEPT) < count && rounds < MOST_ROUNDS; rounds++) {
                server.sweep(account);
                lab.clock().jump(Duration.ofHours(6));
            }
            lab.figures().atMost("sweep-rounds", rounds, 1);
            // Each id that the upload has reserved and not used costs one, too.
            lab.figures()
                    .atMost(
                            "sweep-statements",
                            (statements(server) - before) / count,
                            0.05 + UNUSED_IDS / count);
            before = statements(server);
            var _ = server.run("account delete", "{'account':'bob','now':true}");
            lab.figures().atMost("erasure-statements", (statements(server) - before) / count, 0.1);
        }
    }

    private static double statements(WholeCulver server) {
        CqlTraffic traffic = server.proxy().traffic();
        return (double) (traffic.total().statements() - traffic.ofNodes().statements());
    }
}
