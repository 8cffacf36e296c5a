package io.culver.perf.sites;

import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.RunningSite;
import io.culver.perf.server.SiteCluster;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Starts sites.
 *
 * @param cassandra starts its node when it is first needed
 */
public record Sites(CulverBuild build, Path directory, Supplier<CassandraNode> cassandra) {
    static final Map<String, Object> NO_SWEEPING =
            Map.of("culver.mailbox.swept-accounts-per-second", 0);

    /** The processor time of Cassandra; zero if it runs in a container. */
    Duration cassandraTime() {
        return cassandra.get() instanceof CassandraProcess it ? it.processorTime() : Duration.ZERO;
    }

    SiteProcess embedded() throws IOException, InterruptedException {
        return start(new StoreSetting.Embedded(), Map.of());
    }

    SiteProcess start(StoreSetting store, Map<String, Object> keys)
            throws IOException, InterruptedException {
        return new SiteProcess(build, directory, store, keys);
    }

    /** Two mailbox nodes, and one process of each other role. */
    RunningSite cluster(String name) throws IOException, InterruptedException {
        return new SiteCluster(
                new CulverCluster(
                        new CulverCluster.Size(2, 1, 1, 1),
                        directory.resolve(name),
                        build,
                        "-XX:TieredStopAtLevel=1",
                        cassandra.get().contactPoint(),
                        name + Long.toHexString(System.nanoTime())));
    }

    StoreSetting keyspace(InetSocketAddress contactPoint) {
        return new StoreSetting.Cassandra(
                contactPoint,
                cassandra.get().datacenter(),
                "site" + Long.toHexString(System.nanoTime()));
    }

    static List<String> names(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(it -> (char) ('a' + it % 26) + "user" + it)
                .toList();
    }

    static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    static void verify(RunningSite site) {
        var differences = site.run(new VerifyAccounts(Optional.empty(), true, true)).examples();
        if (!differences.isEmpty()) {
            throw new IllegalStateException("damaged: " + differences);
        }
    }
}
