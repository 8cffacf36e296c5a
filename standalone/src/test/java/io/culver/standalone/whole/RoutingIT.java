package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.imap.RunningIdle;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A front end with two mailbox nodes, while one is killed, while one hangs, while both are
 * restarted in turn, and while changes are made at the node that does not own the account.
 *
 * <p>Faults F2, F7, F21, F37.
 */
@Proof
class RoutingIT {
    private static final List<String> ACCOUNTS =
            IntStream.range(0, 8).mapToObj(i -> "user" + i).toList();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int SESSIONS = Integer.getInteger("culver.push.sessions", 40);
    private static final int FIRST_PUSHES = 20;

    /** The first pushes are reported separately, because they run code that is not compiled yet. */
    private static final int PUSHES = SESSIONS > 40 ? 200 : FIRST_PUSHES;

    /** Not INBOX, whose messages {@link Load} checks. */
    private static final String PUSHED = "pushed";

    private static final byte[] MESSAGE =
            "Subject: pushed\r\n\r\npushed\r\n".getBytes(StandardCharsets.US_ASCII);

    @TempDir private static Path folder;

    private static Cluster cluster;
    private static int firstNode;
    private static int secondNode;
    private static CulverProcess first;
    private static CulverProcess second;
    private static int frontend;
    private static int management;

    @BeforeAll
    static void startCluster() throws IOException, InterruptedException {
        CassandraNode node = CassandraNode.shared();
        System.out.println("Cassandra: " + node.kind());
        cluster = new Cluster(folder, node, "routing");
        cluster.certify();
        firstNode = CulverProcess.freePort();
        secondNode = CulverProcess.freePort();
        cluster.route(List.of(firstNode, secondNode));
        first = cluster.startMailbox(firstNode);
        second = cluster.startMailbox(secondNode);
        Path data = Cluster.data(folder, "mailbox", firstNode, 0);
        try (AdministrationClient client = AdministrationClient.open(data)) {
            ACCOUNTS.forEach(
                    it -> client.addAccount(new LoginName(it), Secret.of(CulverProcess.PASSWORD)));
        }
        frontend = CulverProcess.freePort();
        management = CulverProcess.freePort();
        cluster.startRoutedFrontend(frontend, management);
    }

    /** A node that one test could not restart must not fail the others. */
    @BeforeEach
    void restartEndedNodes() throws IOException, InterruptedException {
        first = first.isAlive() ? first : cluster.startMailbox(firstNode);
        second = second.isAlive() ? second : cluster.startMailbox(secondNode);
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @Test
    void kill9OfANodeFailsNoCommand() throws IOException, InterruptedException {
        awaitNodes(2);
        try (Load load = Load.begin(frontend, ACCOUNTS)) {
            load.await(100);
            load.measure();
            second.kill();
            load.await(300);
            load.end();
            System.out.printf(
                    "kill -9: %s commands, longest %s ms%n",
                    load.commands(), load.longest().toMillis());
            assertEquals(List.of(), load.failures());
            assertEquals(List.of(), load.differences(frontend));
        } finally {
            second = cluster.startMailbox(secondNode);
        }
    }

    /** Calls move to the other node before their deadlines, so that no command fails. */
    @Test
    void aNodeThatHangsFailsNoCommand() throws IOException, InterruptedException {
        awaitNodes(2);
        try (Load load = Load.begin(frontend, ACCOUNTS)) {
            load.await(100);
            load.measure();
            second.pause();
            load.await(300);
            load.end();
            System.out.printf(
                    "kill -STOP: %s commands, longest %s ms%n",
                    load.commands(), load.longest().toMillis());
            assertEquals(List.of(), load.failures());
            assertEquals(List.of(), load.differences(frontend));
        } finally {
            second.resume();
        }
    }

    @Test
    void aRollingRestartFailsNoCommand() throws IOException, InterruptedException {
        awaitNodes(2);
        try (Load load = Load.begin(frontend, ACCOUNTS)) {
            load.await(50);
            load.measure();
            first = restart(first, firstNode);
            load.await(50);
            second = restart(second, secondNode);
            load.await(50);
            load.end();
            System.out.printf(
                    "rolling restart: %s commands, longest %s ms%n",
                    load.commands(), load.longest().toMillis());
            assertEquals(List.of(), load.failures());
            assertEquals(List.of(), load.differences(frontend));
        }
    }

    private static CulverProcess restart(CulverProcess node, int port)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        assertEquals(143, node.stop(), node::output); // 128 + SIGTERM
        System.out.printf("drained in %s ms%n", (System.nanoTime() - begin) / 1_000_000);
        CulverProcess started = cluster.startMailbox(port);
        awaitNodes(2);
        return started;
    }

    /** The writer's front end knows only one node, which owns only some of the accounts. */
    @Test
    void pushesChangesThatAnotherNodeCommits() throws IOException, InterruptedException {
        awaitNodes(2);
        int other = CulverProcess.freePort();
        var alone = new Cluster(folder, CassandraNode.shared(), "routing");
        alone.certify();
        Queue<Long> first = new ConcurrentLinkedQueue<>();
        Queue<Long> nanos = new ConcurrentLinkedQueue<>();
        List<ImapClient> clients = new ArrayList<>();
        try (alone) {
            alone.startFrontend(firstNode, other);
            var idle = new ArrayList<Idling>();
            for (int i = 0; i < SESSIONS; i++) {
                String account = ACCOUNTS.get(i % ACCOUNTS.size());
                ImapClient client = Load.logIn(frontend, account);
                clients.add(client);
                client.command("CREATE " + PUSHED); // only once for each account
                client.command("SELECT " + PUSHED).orThrow();
                idle.add(new Idling(account, client.idle()));
            }
            for (int i = 0; i < FIRST_PUSHES + PUSHES; i++) {
                String account = ACCOUNTS.get(i % ACCOUNTS.size());
                push(
                        other,
                        account,
                        idle.stream().filter(it -> it.account.equals(account)).toList(),
                        i < FIRST_PUSHES ? first : nanos);
            }
        } finally {
            clients.forEach(ImapClient::close);
        }
        print("the first", first);
        print("warm,", nanos);
        assertTrue(
                Collections.max(nanos) < Duration.ofSeconds(10).toNanos(),
                "found only by the periodic check");
    }

    private static void print(String which, Collection<Long> nanos) {
        List<Long> sorted = nanos.stream().sorted().toList();
        System.out.printf(
                "push to %s idle sessions of %s accounts, %s %s lines: p50 %s ms, p99 %s ms,"
                        + " longest %s ms%n",
                SESSIONS,
                ACCOUNTS.size(),
                which,
                sorted.size(),
                sorted.get(sorted.size() / 2) / 1_000_000,
                sorted.get(sorted.size() * 99 / 100) / 1_000_000,
                sorted.getLast() / 1_000_000);
    }

    private record Idling(String account, RunningIdle idle) {}

    /**
     * Measures from before the command until each session has got its response. One thread reads
     * the sessions in turn, so times may be a little too long. With a virtual thread for each of
     * 125 sessions, all slept for a minute although their sockets had data (Java 25.0.3).
     */
    private static void push(int port, String account, List<Idling> idling, Queue<Long> nanos)
            throws InterruptedException {
        try (ImapClient writer = Load.logIn(port, account)) {
            long begin = System.nanoTime();
            Thread reader =
                    Thread.ofPlatform()
                            .start(() ->
                                    idling.forEach(it -> {
                                        awaitExists(it.idle);
                                        nanos.add(System.nanoTime() - begin);
                                    }));
            writer.append(PUSHED, MESSAGE).orThrow();
            assertTrue(reader.join(TIMEOUT), account + " not notified");
        }
    }

    private static void awaitExists(RunningIdle idle) {
        Optional<ResponseLine> line = idle.next(TIMEOUT);
        while (line.isPresent() && !line.get().text().endsWith("EXISTS")) {
            line = idle.next(TIMEOUT);
        }
    }

    /** Waits until the front end has this number of nodes. */
    private static void awaitNodes(int count) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI metrics = URI.create("http://127.0.0.1:" + management + "/prometheus");
            String wanted = "culver_route_nodes{service=\"mailbox\"} " + count + ".0";
            String seen = "";
            while (!seen.contains(wanted)) {
                assertTrue(System.nanoTime() < deadline, "not " + count + " nodes");
                // A health check makes the front end connect.
                ask(http, URI.create("http://127.0.0.1:" + management + "/health"));
                seen = ask(http, metrics);
            }
        }
    }

    private static String ask(HttpClient http, URI address)
            throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString()).body();
    }
}
