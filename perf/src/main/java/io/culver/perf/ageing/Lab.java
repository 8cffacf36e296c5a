package io.culver.perf.ageing;

import static io.culver.testkit.Eventually.eventually;

import io.culver.perf.ageing.cassandra.AgedNode;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.WholeCulver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * What the parts of a run share.
 *
 * @param isSmall for the proof
 */
record Lab(
        CulverBuild build,
        Path directory,
        AgedNode cassandra,
        JumpingClock clock,
        Figures figures,
        boolean isSmall) {
    static final String KEYSPACE = "aged";

    /** A server that is not started, and that sweeps only when it is asked to. */
    WholeCulver server(String keyspace) throws IOException {
        var server = new WholeCulver(build, directory.resolve(keyspace), cassandra.address());
        server.set("cassandra.allow-periodic-sync", true);
        server.set("mailbox.swept-accounts-per-second", 0);
        server.set("search.attachments", false);
        server.set("search.copies", "always");
        server.set("search.copy-messages", 1); // the usual delay is short beside a day
        return server;
    }

    int size(int small, int full) {
        return isSmall ? small : full;
    }

    /** Asks seldom, as each question is work for the server. */
    static void await(Callable<Boolean> condition) {
        eventually(() -> {
            if (condition.call()) {
                return true;
            }
            Thread.sleep(Duration.ofMillis(150));
            return false;
        });
    }
}
