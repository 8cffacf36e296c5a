package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.VerifyAccountRequest;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.HistoryCall;
import io.culver.standalone.past.EarlierCalls;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An earlier node uses, verifies and checkpoints a log whose entries record sessions. */
final class SessionsInTheLog {
    private static final LoginName ALICE = new LoginName("alice");
    private static final String NEW = " \\[login \\p{XDigit}{8} password 127.0.0.1 \"name=New\"]";

    private final EarlierVersion version;
    private final UpgradedCluster cluster;
    private final ClusterProcess newNode;
    private final ClusterProcess newFrontend;

    SessionsInTheLog(EarlierVersion version, UpgradedCluster cluster, ClusterProcess newNode)
            throws IOException {
        this.version = version;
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
                    List.of(">> earlier changes >>", ".* create \"x3\" 0" + byEarlierFrontEnd()),
                    history(administration));
            new EarlierCalls(administration)
                    .setQuota(ALICE, Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(100)));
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
                            ".* create \"x3\" 0" + byEarlierFrontEnd(),
                            ".* quota - 0",
                            ".* create \"x4\" 0" + NEW),
                    history(administration));
            assertEquals(List.of(), differences(administration));
        }
    }

    private String byEarlierFrontEnd() {
        return switch (version) {
            case FIRST -> "";
            case SECOND -> " \\[login \\p{XDigit}{8} password -]";
            case THIRD, FOURTH, FIFTH, SIXTH -> " \\[login \\p{XDigit}{8} password 127.0.0.1]";
        };
    }

    private static List<String> history(AdministrationClient administration) {
        return HistoryCall.lines(administration, ALICE.value(), true);
    }

    private static List<String> differences(AdministrationClient administration) {
        List<String> differences = new ArrayList<>();
        var request = VerifyAccountRequest.newBuilder().setLogin(ALICE.value()).setContent(true);
        Responses.takeAll(
                AdministrationGrpc.newBlockingV2Stub(administration.channel())
                        .verifyAccount(request.build()),
                ServiceCalls.SILENCE,
                it -> {
                    if (!it.hasProgress()) {
                        differences.add(it.getDifference());
                    }
                });
        return differences;
    }
}
