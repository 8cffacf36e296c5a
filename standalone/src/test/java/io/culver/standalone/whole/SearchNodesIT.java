package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Searches an account without a pause while a search node is added, while the account's own node is
 * stopped, and while the node that took over is killed. Every answer must be complete, and none may
 * take long. Fault F3, invariant I18.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT)
class SearchNodesIT {
    private static final int NODES = 3;

    /** The time limit for a search on a busy machine. A lost node is detected in three seconds. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    /** How many searches must be answered after each change of the nodes. */
    private static final int SEARCHES = 60;

    @TempDir private Path folder;
    private final List<Integer> searchPorts = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final int mailboxPort = CulverProcess.freePort();
    private final int managementPort = CulverProcess.freePort();
    private final int imapPort = CulverProcess.freePort();
    private CulverServer mailbox;
    private CulverServer frontend;
    private AccountId account;

    /** A search node and the directory of its indexes. */
    private record Node(CulverProcess process, Path indexes) {}

    @BeforeEach
    void startOtherServices() throws IOException {
        for (int i = 0; i < NODES; i++) {
            searchPorts.add(CulverProcess.freePort());
        }
        mailbox = CulverServer.start(settings("mailbox"));
        frontend = CulverServer.start(settings("frontend-imap"));
        account = addAccount();
    }

    private AccountId addAccount() {
        try (AdministrationClient client = AdministrationClient.open(folder.resolve("mailbox"))) {
            return client.addAccount(
                    new LoginName(CulverProcess.ACCOUNT), Secret.of(CulverProcess.PASSWORD));
        }
    }

    /** Forbids the mailbox service to scan messages itself, so that search nodes must answer. */
    private Settings settings(String role) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("culver.role", role);
        settings.put("culver.warm-up", false);
        settings.put("culver.store", "memory");
        settings.put("culver.data", folder.resolve(role).toString());
        settings.put("culver.imap.port", imapPort);
        settings.put("culver.imap.insecure-plaintext-login", true);
        settings.put("culver.mailbox.port", mailboxPort);
        settings.put("culver.mailbox.target", "127.0.0.1:" + mailboxPort);
        settings.put("culver.mailbox.scanned-messages", 0);
        settings.put("culver.search.target", searchTarget());
        settings.put("culver.management.enabled", role.equals("mailbox"));
        settings.put("culver.management.port", managementPort);
        return Settings.of(settings);
    }

    private String searchTarget() {
        return searchPorts.stream()
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
    }

    @AfterEach
    void stopAll() {
        nodes.forEach(node -> node.process.close());
        frontend.close();
        mailbox.close();
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void searchesAreAnsweredWhileNodesComeAndGo() throws Exception {
        startNode();
        startNode();
        awaitNodes(2);
        try (Searcher searcher = Searcher.begin(imapPort)) {
            searcher.await(SEARCHES);
            startNode();
            awaitNodes(3);
            searcher.await(SEARCHES);
            assertEquals(143, accountNode().stop()); // 128 + SIGTERM
            searcher.await(SEARCHES);
            accountNode().kill();
            searcher.await(SEARCHES);
            searcher.end();
            System.out.printf(
                    "SearchNodesIT: %s searches, longest %s ms, refused %s times%n",
                    searcher.answers(), searcher.longest().toMillis(), searcher.refusals());
            assertEquals(List.of(), searcher.failures());
            if (ProofSize.isFull()) {
                assertTrue(searcher.longest().compareTo(WAIT_MAX) < 0, "a search took too long");
            }
        }
    }

    private void startNode() throws IOException, InterruptedException {
        int number = nodes.size();
        Path data = folder.resolve("search" + number);
        Path config = folder.resolve("search" + number + ".yml");
        Files.writeString(
                config,
                String.format(
                        Locale.ROOT,
                        """
                        culver:
                          warm-up: false
                          data: %s
                          mailbox: {target: "127.0.0.1:%d"}
                          search: {port: %d, copy-messages: 10, copy-delay: 1s, attachments: false}
                        """,
                        data,
                        mailboxPort,
                        searchPorts.get(number)));
        CulverProcess process =
                CulverProcess.start(
                        List.of("-Xmx256m"), "serve", "--role=search", "--config=" + config);
        nodes.add(new Node(process, data.resolve("search")));
    }

    /**
     * Returns the account's node: of the nodes that have its index, the newest, because accounts
     * move only to new nodes.
     */
    private CulverProcess accountNode() {
        Node owner =
                nodes.reversed().stream()
                        .filter(node -> node.process.isAlive())
                        .filter(node -> Files.exists(node.indexes.resolve(account.toString())))
                        .findFirst()
                        .orElseThrow();
        return owner.process;
    }

    /** Waits until the mailbox service has this number of search nodes. */
    private void awaitNodes(int count) {
        String wanted = "culver_route_nodes{service=\"search\"} " + count + ".0";
        var metrics = URI.create("http://127.0.0.1:" + managementPort + "/prometheus");
        HttpRequest request = HttpRequest.newBuilder(metrics).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            eventually(() -> http.send(request, BodyHandlers.ofString()).body().contains(wanted));
        }
    }
}
