package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.culver.model.LoginName;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** An earlier node uses, verifies and checkpoints a log whose entries record sessions. */
final class SessionsInTheLog {
    private static final LoginName ALICE = new LoginName("alice");
    private static final String NEW = " \\[login \\p{XDigit}{8} password 127.0.0.1 \"name=New\"]";
    private static final String EARLIER = " \\[login \\p{XDigit}{8} password 127.0.0.1]";

    private final UpgradedCluster cluster;
    private final ClusterProcess newNode;
    private final ClusterProcess newFrontend;

    SessionsInTheLog(UpgradedCluster cluster, ClusterProcess newNode) throws IOException {
        this.cluster = cluster;
        this.newNode = newNode;
        newFrontend = cluster.frontendOf(newNode);
        newFrontend.use(Optional.empty());
        cluster.addAccount(ALICE.value());
    }

    /** Front ends of both versions change the account at the new node. */
    void write() throws IOException, InterruptedException {
        try (ClusterProcess oldFrontend = cluster.frontendOf(newNode)) {
            newFrontend.launch();
            oldFrontend.launch();
            newFrontend.await();
            oldFrontend.await();
            createByNewFrontend("x1");
            createByNewFrontend("x2");
            try (ImapClient client = UpgradedCluster.logIn(oldFrontend, ALICE.value())) {
                client.command("CREATE x3").orThrow();
            }
        }
    }

    private void createByNewFrontend(String mailbox) {
        try (ImapClient client = UpgradedCluster.logIn(newFrontend, ALICE.value())) {
            client.command("ID (\"name\" \"New\")").orThrow();
            client.command("CREATE " + mailbox).orThrow();
        }
    }

    void readAndChangeAt(ClusterProcess oldNode) {
        try (var administration = AdministrationClient.open(oldNode.data())) {
            assertLinesMatch(
                    List.of(">> earlier changes >>", ".* create \"x3\" 0" + EARLIER),
                    history(oldNode));
            var messages = Optional.of(new QuotaAmount("100"));
            administration.run(
                    new ChangeQuota(ALICE, Optional.empty(), messages, Optional.empty()));
            assertEquals(List.of(), differences(administration));
        }
    }

    /** After the earlier node has stopped, which writes a checkpoint. */
    void assertAllAreKept() {
        createByNewFrontend("x4");
        newFrontend.kill();
        try (var administration = AdministrationClient.open(newNode.data())) {
            assertLinesMatch(
                    List.of(
                            ">> the new account >>",
                            ".* create \"x1\" 0" + NEW,
                            ".* create \"x2\" 0" + NEW,
                            ".* create \"x3\" 0" + EARLIER,
                            ".* quota - 0 \\[operator]",
                            ".* create \"x4\" 0" + NEW),
                    history(newNode));
            assertEquals(List.of(), differences(administration));
        }
    }

    private static List<String> history(ClusterProcess node) {
        return UpgradeCommands.run(node, "account history alice --sessions")
                .output()
                .lines()
                .toList();
    }

    private static List<String> differences(AdministrationClient administration) {
        return administration
                .run(new VerifyAccounts(Optional.of(ALICE), false, true))
                .examples()
                .stream()
                .map(it -> it.text())
                .toList();
    }
}
