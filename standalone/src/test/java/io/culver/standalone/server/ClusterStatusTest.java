package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.Secret;
import io.culver.model.Version;
import io.culver.node.admin.cluster.CheckCluster;
import io.culver.node.admin.cluster.ClusterState;
import io.culver.node.admin.cluster.FinalizeUpgrade;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.config.Settings;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreMarks;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What one of two mailbox nodes reports, with a front end and a search node that never starts. */
@Tag("slow")
class ClusterStatusTest {
    @TempDir private Path folder;
    private final int first = ReservedPort.next();
    private final int second = ReservedPort.next();
    private final int search = ReservedPort.next();

    @Test
    void followsNodesAndFrontEndsAsTheyComeAndGo() throws IOException {
        var processes = TrustedProcesses.in(folder.resolve("certificates"), Instant.now());
        var own = ready(first, true);
        var down =
                new ClusterState.MailboxNode(
                        "127.0.0.1:" + second,
                        ClusterState.Readiness.DOWN,
                        false,
                        0,
                        false,
                        Optional.empty());
        var up = ready(second, false);
        try (CulverServer node = start(processes, ProcessRole.MAILBOX, first)) {
            var client = new OperationsClient(node.administration().orElseThrow().channel());
            Supplier<ClusterState> state = () -> client.run(new ShowCluster());
            try (var _ = start(processes, ProcessRole.MAILBOX, second);
                    CulverServer imap = start(processes, ProcessRole.FRONTEND_IMAP, second);
                    var user =
                            ImapClient.connect(
                                    imap.frontend().orElseThrow().address().orElseThrow())) {
                node.administration()
                        .orElseThrow()
                        .addAccount(new LoginName("ada"), Secret.of("secret"));
                user.read();
                user.login("ada", "secret").orThrow();
                Eventually.eventually(
                        () -> Set.copyOf(state.get().mailboxNodes()).equals(Set.of(own, up)));
                Eventually.eventually(() ->
                        state.get().frontEnds().stream()
                                .map(ClusterState.FrontEnd::sessions)
                                .toList()
                                .equals(List.of(Optional.of(1L))));
                Eventually.eventually(
                        () -> roles(client).equals(List.of("frontend-imap", "mailbox", "mailbox")));
                assertEquals(
                        Optional.of(Version.OWN), state.get().frontEnds().getFirst().version());
            }
            Eventually.eventually(
                    () -> Set.copyOf(state.get().mailboxNodes()).equals(Set.of(own, down)));
            Eventually.eventually(() -> state.get().frontEnds().isEmpty());
            assertEquals(
                    List.of(
                            new ClusterState.SearchNode(
                                    "127.0.0.1:" + search, false, Optional.empty())),
                    state.get().searchNodes());
            assertEquals(
                    new ClusterState.StoreState(StoreLayout.Kind.MEMORY, true, List.of()),
                    state.get().store());
            assertFalse(state.get().oneProcess());
            assertEquals(List.of("mailbox"), roles(client));
            assertTrue(
                    state.get().health().faults().stream()
                            .anyMatch(it -> it.part().equals("search")));
        }
    }

    @Test
    void anUpgradeIsNotFinalizedWhileANodeIsAway() throws IOException {
        var processes = TrustedProcesses.in(folder.resolve("certificates"), Instant.now());
        try (CulverServer node = start(processes, ProcessRole.MAILBOX, first)) {
            var client = new OperationsClient(node.administration().orElseThrow().channel());
            StoreMarks marks = node.node().orElseThrow().core().mail().store().marks();
            marks.lowerTo(Release.V0_7);
            awaitRefusal(client, "mailbox node 127.0.0.1:" + second + " does not answer");

            try (var _ = start(processes, ProcessRole.MAILBOX, second)) {
                awaitRefusal(client, "search node 127.0.0.1:" + search + " does not answer");
            }

            assertEquals(Release.V0_7, marks.release());
        }
    }

    private static void awaitRefusal(OperationsClient client, String reason) {
        Eventually.eventually(() ->
                client.run(new ShowCluster())
                        .upgrade()
                        .flatMap(ClusterState.UpgradeState::obstacle)
                        .orElse("")
                        .contains(reason));
        String refusal =
                String.valueOf(
                        assertThrows(MailException.class, () -> client.run(new FinalizeUpgrade()))
                                .getMessage());
        assertTrue(refusal.contains(reason), refusal);
    }

    private CulverServer start(TrustedProcesses processes, ProcessRole role, int port)
            throws IOException {
        Map<String, Object> all = new HashMap<>(processes.settings(role));
        all.put("culver.role", role.toString());
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", folder.resolve(role + "-" + port).toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.mailbox.port", port);
        // Each node has a store of its own, so the front end uses only the first.
        all.put(
                "culver.mailbox.target",
                "127.0.0.1:" + first + (role == ProcessRole.MAILBOX ? ",127.0.0.1:" + second : ""));
        all.put("culver.mailbox.join-time", "0s");
        all.put("culver.mailbox.handover-time", "0s");
        all.put("culver.search.target", "127.0.0.1:" + search);
        return CulverServer.start(Settings.of(all));
    }

    private static ClusterState.MailboxNode ready(int port, boolean isAsked) {
        return new ClusterState.MailboxNode(
                "127.0.0.1:" + port,
                ClusterState.Readiness.READY,
                false,
                100,
                isAsked,
                Optional.of(Version.OWN));
    }

    private static List<String> roles(OperationsClient client) {
        return client.run(new CheckCluster()).processes().stream().map(it -> it.role()).toList();
    }
}
