package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.upkeep.Verified;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A panel adds, renames, shares, deletes and undeletes accounts by HTTP, while mailbox nodes on
 * Cassandra are killed and paused.
 */
@Proof
class PanelStormIT {
    private static final int WORKERS = 6;
    private static final int CHANGES_BETWEEN_FAULTS = 40;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final int imap = CulverProcess.freePort();
    private final int http = CulverProcess.freePort();
    private final List<Integer> ports = List.of(CulverProcess.freePort(), CulverProcess.freePort());
    private final List<StormCustomer> customers = new CopyOnWriteArrayList<>();
    private final Set<StormCustomer> withMail = ConcurrentHashMap.newKeySet();
    private final List<Future<Boolean>> workers = new ArrayList<>();
    private final Semaphore changes = new Semaphore(0);
    private volatile boolean isOver;

    @Test
    @Timeout(1800)
    void eachChangeIsMadeOnce() throws Exception {
        try (var cluster = new Cluster(folder, CassandraNode.shared(), "panel")) {
            cluster.route(ports);
            cluster.configure("http: {port: %s}".formatted(http));
            List<CulverProcess> nodes = new ArrayList<>();
            for (int port : ports) {
                nodes.add(cluster.startMailbox(port));
            }
            cluster.startFrontend(ports.getFirst(), imap);
            var _ = cluster.startHttp();
            Secret token =
                    run(AddAdministrator.of(
                                    new LoginName("panel"),
                                    List.of(),
                                    false,
                                    false,
                                    Optional.empty()))
                            .token();
            try (var panel = new StormPanel(http, TextForms.format(token))) {
                begin(panel);
                for (int fault = 0; fault < ProofSize.of(4, 12); fault++) {
                    strike(fault, nodes, cluster);
                }
                isOver = true;
                for (Future<Boolean> worker : workers) {
                    assertTrue(worker.get());
                }
                System.out.println(customers.size() + " accounts; statuses: " + panel.statuses);
                assertTrue(panel.statuses.containsKey(504), "no fault has met a request");
                check(panel);
            }
        }
    }

    private <R extends Record> R run(Operation<?, R> operation) {
        try (var client =
                AdministrationClient.open(Cluster.data(folder, "mailbox", ports.getFirst(), 0))) {
            return client.run(operation);
        }
    }

    private void begin(StormPanel panel) throws IOException, InterruptedException {
        panel.change("domain/add", Map.of("domain", "storm.example"));
        panel.change(
                "account/add",
                Map.of("account", StormCustomer.GUEST, "password", CulverProcess.PASSWORD));
        for (int i = 0; i < WORKERS; i++) {
            var first = new StormCustomer(panel, "w" + i);
            try (ImapClient client = logIn(first.name(), first.password())) {
                client.append(
                                "INBOX",
                                "Subject: kept\r\n\r\nText\r\n".getBytes(StandardCharsets.US_ASCII))
                        .orThrow();
            }
            withMail.add(first);
            int number = i;
            var worker = new FutureTask<>(() -> work(panel, first, number));
            workers.add(worker);
            Thread.startVirtualThread(worker);
        }
    }

    private boolean work(StormPanel panel, StormCustomer first, int number)
            throws IOException, InterruptedException {
        var random = new SplittableRandom(number);
        List<StormCustomer> own = new ArrayList<>(List.of(first));
        while (!isOver) {
            if (random.nextInt(15) == 0) {
                own.add(new StormCustomer(panel, "w" + number + "-" + own.size()));
            }
            (random.nextBoolean() ? first : own.getLast()).change(random);
            changes.release();
        }
        return customers.addAll(own);
    }

    /** A paused node wakes when the requests that it holds have been overtaken. */
    private void strike(int fault, List<CulverProcess> nodes, Cluster cluster) throws Exception {
        awaitChanges();
        int victim = fault / 2 % 2;
        if (fault % 2 == 0) {
            nodes.get(victim).pause();
            awaitChanges();
            nodes.get(victim).resume();
        } else {
            nodes.get(victim).kill();
            nodes.set(victim, cluster.startMailbox(ports.get(victim)));
        }
    }

    private void awaitChanges() throws Exception {
        changes.drainPermits();
        while (!changes.tryAcquire(CHANGES_BETWEEN_FAULTS, 1, TimeUnit.SECONDS)) {
            for (Future<Boolean> worker : workers) {
                if (worker.isDone()) {
                    var _ = worker.get(); // throws its violation
                }
            }
        }
    }

    private void check(StormPanel panel) throws IOException, InterruptedException {
        Set<String> shared = new TreeSet<>();
        for (StormCustomer it : customers) {
            it.settle();
            try (ImapClient client = logIn(it.name(), it.password())) {
                String status = client.command("STATUS INBOX (MESSAGES)").toString();
                assertTrue(
                        status.contains(withMail.contains(it) ? "MESSAGES 1" : "MESSAGES 0"),
                        status);
            }
            if (it.isShared()) {
                shared.add(it.name());
            }
        }
        try (ImapClient guest = logIn(StormCustomer.GUEST, CulverProcess.PASSWORD)) {
            String listed = guest.command("LIST \"\" *").toString();
            assertEquals(
                    shared,
                    Pattern.compile("Other Users/([^/\\s]+)/INBOX")
                            .matcher(listed)
                            .results()
                            .map(it -> it.group(1))
                            .collect(Collectors.toSet()));
        }
        Set<String> members = new TreeSet<>();
        panel.read("group/list?limit=1000&group=" + StormCustomer.GROUP)
                .path("users")
                .forEach(it -> members.add(it.asString()));
        assertEquals(
                customers.stream().map(StormCustomer::name).collect(Collectors.toSet()), members);
        Verified verified = run(new VerifyAccounts(Optional.empty(), true, true));
        assertEquals(List.of(), verified.examples());
        assertEquals(customers.size() + 2, verified.accounts());
    }

    private ImapClient logIn(String name, String password) {
        ImapClient client =
                ImapClient.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), imap));
        client.read();
        client.login(name, password).orThrow();
        return client;
    }
}
