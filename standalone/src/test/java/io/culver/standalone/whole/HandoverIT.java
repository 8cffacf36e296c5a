package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mailbox nodes join and stop under load, as processes on Cassandra. The load pauses while a
 * process starts, which it would starve on a small machine.
 */
@Proof
class HandoverIT {
    private static final List<String> ACCOUNTS =
            IntStream.range(0, 12).mapToObj(i -> "user" + i).toList();
    private static final String WEIGHT = "culver_route_weight{service=\"mailbox\"}";

    private final List<Integer> ports = Stream.generate(CulverProcess::freePort).limit(2).toList();
    private final List<Integer> pages = Stream.generate(CulverProcess::freePort).limit(2).toList();
    private final int imap = CulverProcess.freePort();
    private final int frontendPage = CulverProcess.freePort();

    @TempDir private Path folder;

    @Test
    void aNodeJoinsAndAnotherStopsWithOneLoadForEachMove() throws Exception {
        try (var cluster = new Cluster(folder, CassandraNode.shared(), "handover")) {
            cluster.certify();
            cluster.route(ports);
            CulverProcess first = startNode(cluster, 0);
            addAccounts(0);
            cluster.startRoutedFrontend(imap, frontendPage);
            try (Load load = Load.begin(imap, ACCOUNTS)) {
                await(pages.getFirst(), "culver_owner_accounts", it -> it >= ACCOUNTS.size());
                phase(load, "warming up");
                phase(load, "usual");
            }
            var _ = startNode(cluster, 1);
            try (Load load = Load.begin(imap, ACCOUNTS)) {
                await(frontendPage, WEIGHT, it -> it == 2);
                phase(load, "joining");
                assertLoadedOnce(1);
                assertEquals(143, first.stop(), first::output);
                phase(load, "stopping");
                assertLoadedOnce(1);
                assertIntact(load);
            }
        }
    }

    private CulverProcess startNode(Cluster cluster, int node) throws Exception {
        return cluster.startMailbox(ports.get(node), pages.get(node));
    }

    private void addAccounts(int node) throws IOException {
        Path data = Cluster.data(folder, "mailbox", ports.get(node), 0);
        try (AdministrationClient client = AdministrationClient.open(data)) {
            ACCOUNTS.forEach(
                    it -> client.addAccount(new LoginName(it), Secret.of(CulverProcess.PASSWORD)));
        }
    }

    private void assertLoadedOnce(int node) throws Exception {
        double loads = metric(pages.get(node), "culver_owner_load_seconds_count");
        System.out.printf(Locale.ROOT, "node %d: %.0f loads%n", node, loads);
        assertTrue(loads > 0);
        assertTrue(loads <= metric(pages.get(node), "culver_owner_accounts"));
    }

    private void assertIntact(Load load) {
        load.end();
        assertEquals(List.of(), load.failures());
        assertEquals(List.of(), load.differences(imap));
    }

    private static void phase(Load load, String name) throws InterruptedException {
        load.await(50);
        System.out.printf(
                "%s: %s commands so far, longest %s ms%n",
                name, load.commands(), load.longest().toMillis());
        load.measure();
    }

    private static void await(int page, String name, DoublePredicate isWanted) throws Exception {
        long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (!isWanted.test(metric(page, name))) {
            assertTrue(System.nanoTime() < end, name);
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    private static double metric(int page, String name) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + page + "/prometheus"));
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), BodyHandlers.ofString())
                    .body()
                    .lines()
                    .filter(it -> it.startsWith(name + " "))
                    .mapToDouble(it -> Double.parseDouble(it.substring(name.length() + 1)))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
