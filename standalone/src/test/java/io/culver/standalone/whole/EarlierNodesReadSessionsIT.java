package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.VerifyAccountRequest;
import io.culver.standalone.EarlierCalls;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.HistoryCall;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes of earlier versions use, verify and checkpoint a log whose entries record sessions. */
@Proof(group = ProofGroup.SESSIONS, minutes = 11)
class EarlierNodesReadSessionsIT {
    private static final LoginName ALICE = new LoginName(CulverProcess.ACCOUNT);
    private static final String NEW = " \\[login \\p{XDigit}{8} password 127.0.0.1 \"name=New\"]";

    @TempDir private Path folder;

    @ParameterizedTest
    @EnumSource(EarlierVersion.class)
    void besideNewNodes(EarlierVersion version) throws IOException, InterruptedException {
        Path checkout = version.checkout();
        int oldNode = CulverProcess.freePort();
        int newNode = CulverProcess.freePort();
        int oldImap = CulverProcess.freePort();
        int newImap = CulverProcess.freePort();
        try (var cluster =
                new Cluster(folder, CassandraNode.shared(), "sessions_" + version.commit())) {
            Cluster.Program earlier = arguments -> CulverProcess.startIn(checkout, arguments);
            cluster.use(earlier);
            CulverProcess old = cluster.startMailbox(oldNode);
            cluster.use(CulverProcess::start);
            var _ = cluster.startMailbox(newNode);
            var _ = cluster.startFrontend(newNode, newImap);
            cluster.use(earlier);
            var _ = cluster.startFrontend(newNode, oldImap);

            try (ImapClient client = CulverProcess.logIn(newImap);
                    ImapClient oldClient = CulverProcess.logIn(oldImap)) {
                client.command("ID (\"name\" \"New\")").orThrow();
                client.command("CREATE x1").orThrow();
                client.command("CREATE x2").orThrow();
                oldClient.command("CREATE x3").orThrow();
                try (var administration = administration(oldNode)) {
                    // Nodes before 0.3 do not show sessions.
                    String session =
                            version.compareTo(EarlierVersion.THIRD) >= 0
                                    ? byEarlierFrontEnd(version)
                                    : "";
                    assertLinesMatch(
                            List.of(">> earlier changes >>", ".* create \"x3\" 0" + session),
                            history(administration));
                    new EarlierCalls(administration)
                            .setQuota(
                                    ALICE,
                                    Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(100)));
                    assertEquals(List.of(), differences(administration));
                }
                var _ = old.stop(); // writes a checkpoint
                client.command("CREATE x4").orThrow();
            }

            try (var administration = administration(newNode)) {
                assertLinesMatch(
                        List.of(
                                ">> the new account >>",
                                ".* create \"x1\" 0" + NEW,
                                ".* create \"x2\" 0" + NEW,
                                ".* create \"x3\" 0" + byEarlierFrontEnd(version),
                                ".* quota - 0",
                                ".* create \"x4\" 0" + NEW),
                        history(administration));
                assertEquals(List.of(), differences(administration));
            }
        }
    }

    private static String byEarlierFrontEnd(EarlierVersion version) {
        return switch (version) {
            case FIRST -> "";
            case SECOND -> " \\[login \\p{XDigit}{8} password -]";
            case THIRD, FOURTH, FIFTH -> " \\[login \\p{XDigit}{8} password 127.0.0.1]";
        };
    }

    private AdministrationClient administration(int node) throws IOException {
        return AdministrationClient.open(Cluster.data(folder, "mailbox", node, 0));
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
