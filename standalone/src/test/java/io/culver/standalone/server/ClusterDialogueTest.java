package io.culver.standalone.server;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.Network;
import io.culver.node.admin.dialogue.ListDialogues;
import io.culver.node.admin.dialogue.StartDialogue;
import io.culver.node.admin.dialogue.StopDialogue;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two mailbox nodes and two front ends, each with its certificate. */
@Tag("slow")
class ClusterDialogueTest {
    private static final Optional<Network> HERE = Optional.of(Network.parse("127.0.0.1"));

    @TempDir private Path folder;
    private final int first = ReservedPort.next();
    private final int second = ReservedPort.next();
    private final Closers closers = new Closers();

    @AfterEach
    void stop() {
        closers.close();
    }

    @Test
    void aRuleOutlivesItsNodeAndReachesLaterFrontEnds() throws IOException {
        var processes = TrustedProcesses.in(folder.resolve("certificates"), Instant.now());
        try (var _ = start(processes, ProcessRole.MAILBOX, first)) {
            run(first, new StartDialogue(Optional.empty(), HERE, Optional.empty(), false));
            closers.add(start(processes, ProcessRole.MAILBOX, second));
            eventually(() -> !run(second, new ListDialogues()).dialogues().isEmpty());
        }
        CulverServer imap = closers.add(start(processes, ProcessRole.FRONTEND_IMAP, second));
        CulverServer lmtp = closers.add(start(processes, ProcessRole.LMTP, second));
        try (var logged = LoggedDialogues.listen();
                var client =
                        ImapClient.connect(imap.frontend().orElseThrow().address().orElseThrow());
                var mta = new LmtpClient(lmtp.lmtp().orElseThrow().address())) {
            client.read();
            mta.greet();
            eventually(() -> {
                client.command("NOOP").orThrow();
                mta.play("C: NOOP\nS: 250");
                return logged.messages().stream().filter(it -> it.contains("logged for")).count()
                        == 2;
            });

            run(second, new StopDialogue(Optional.empty(), HERE));
            eventually(() -> {
                logged.clear();
                client.command("NOOP").orThrow();
                mta.play("C: NOOP\nS: 250");
                return logged.messages().isEmpty();
            });
        }
        assertEquals(List.of(), run(second, new ListDialogues()).dialogues());
    }

    private <R extends Record> R run(int node, Operation<?, R> operation) {
        try (var client = AdministrationClient.open(data(ProcessRole.MAILBOX, node))) {
            return new OperationsClient(client.channel()).run(operation);
        }
    }

    private Path data(ProcessRole role, int port) {
        return folder.resolve(role + "-" + port);
    }

    private CulverServer start(TrustedProcesses processes, ProcessRole role, int port)
            throws IOException {
        Map<String, Object> all = new HashMap<>(processes.settings(role));
        all.put("culver.role", role.toString());
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", data(role, port).toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.lmtp.port", 0);
        all.put("culver.mailbox.port", port);
        all.put("culver.mailbox.target", "127.0.0.1:" + first + ",127.0.0.1:" + second);
        all.put("culver.mailbox.join-time", "0s");
        all.put("culver.mailbox.handover-time", "0s");
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        return CulverServer.start(Settings.of(all));
    }
}
