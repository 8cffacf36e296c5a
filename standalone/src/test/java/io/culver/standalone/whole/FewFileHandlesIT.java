package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.admin.cluster.Health;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with 1,024 file handles, and more connections than that. */
@Proof
class FewFileHandlesIT {
    private static final List<String> LIMITED =
            List.of("sh", "-c", "ulimit -n 1024 && exec \"$@\"", "sh");

    /** Enough at each port to take all handles alone, beside those of the program. */
    private static final int CROWD = 800;

    private final List<Socket> crowd = new ArrayList<>();
    private int messages;

    @AfterEach
    void disperse() throws IOException {
        for (Socket it : crowd) {
            it.close();
        }
        crowd.clear();
    }

    @Test
    void connectionsLeaveHandlesToTheStoreToDeliveriesAndToTheOperator(@TempDir Path data)
            throws Exception {
        Map<String, Integer> ports = new HashMap<>();
        List<String> options = new ArrayList<>();
        for (String name : List.of("pop3", "sieve", "jmap", "http", "auth", "lookup", "site")) {
            ports.put(name, CulverProcess.freePort());
            options.add(String.format(Locale.ROOT, "--%s-port=%d", name, ports.get(name)));
        }
        try (var server = new TroubledServer(data, LIMITED, options, Map.of());
                ImapClient user = CulverProcess.logIn(server.imap)) {
            crowd(server.imap);
            eventually(() -> logsIn(server)); // silent connections give way
            for (int port : ports.values()) {
                crowd(port);
            }
            assertTrue(server.deliver(message(300_000)), server::output);
            assertEquals(Health.Verdict.OK, server.health().verdict());
            var _ = server.page("/health/readiness");

            crowd(server.lmtp);
            crowd(server.management);
            crowd(Integer.parseInt(Files.readString(data.resolve("administration.port")).strip()));
            for (int i = 0; i < 4; i++) { // more than the write buffers hold
                assertTrue(server.append(user, message(10 << 20)), server::output);
            }
            user.command("EXAMINE INBOX").orThrow();
            user.command("SEARCH SUBJECT 1").orThrow();
            assertFalse(server.output().contains("Too many open files"), server::output);

            disperse();
            eventually(() -> logsIn(server));
            assertTrue(server.deliver(message(300_000)), server::output);
            assertEquals(Health.Verdict.OK, server.health().verdict());
            server.assertHasWhatItSaid();
        }
    }

    private void crowd(int port) throws IOException {
        for (int i = 0; i < CROWD; i++) {
            var socket = new Socket();
            crowd.add(socket);
            socket.connect(CulverProcess.loopback(port));
        }
    }

    private static boolean logsIn(TroubledServer server) {
        try (var _ = CulverProcess.logIn(server.imap)) {
            return true;
        } catch (RuntimeException | AssertionError refused) {
            return false;
        }
    }

    private String message(int size) {
        byte[] octets = new byte[size];
        new SplittableRandom(++messages).nextBytes(octets);
        return "Subject: %s\r\nContent-Type: image/png\r\n\r\n%s\r\n"
                .formatted(messages, Base64.getMimeEncoder().encodeToString(octets));
    }
}
