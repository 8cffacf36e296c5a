package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.config.Settings;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts although a request to Cassandra times out in each phase of the start. */
@Proof
class SlowStartIT {
    /** A frame of CQL's protocol 4 has version, flags, stream and opcode before its length. */
    private static final int BEFORE_LENGTH = 5;

    /**
     * A check, a statement that is prepared, and two reads of the store's marks. Each is lost once.
     */
    private final Queue<String> toLose =
            new ConcurrentLinkedQueue<>(
                    List.of(
                            "SELECT replication FROM",
                            "FROM account_log",
                            "SELECT runner FROM schema_version",
                            "SELECT runner FROM schema_version"));

    @Test
    void waitsInEachPhase(@TempDir Path data) throws IOException {
        Map<String, Object> keys = new HashMap<>(StoreKeys.cassandra("slow_start"));
        try (var proxy = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.startVirtualThread(() -> accept(proxy));
            keys.put("culver.cassandra.contact-points", "127.0.0.1:" + proxy.getLocalPort());
            keys.put("culver.data", data.toString());
            keys.put("culver.imap.port", 0);
            keys.put("culver.imap.insecure-plaintext-login", true);
            try (CulverServer server = CulverServer.start(Settings.of(keys))) {
                assertEquals(List.of(), List.copyOf(toLose));
                var ada = new LoginName("ada");
                server.administration()
                        .orElseThrow()
                        .run(AddAccounts.of(ada, Secret.of("correct horse")));
                try (var client =
                        ImapClient.connect(
                                server.frontend().orElseThrow().address().orElseThrow())) {
                    client.read();
                    client.login("ada", "correct horse").orThrow();
                    client.command("SELECT INBOX").orThrow();
                }
            }
        }
    }

    private void accept(ServerSocket proxy) {
        InetSocketAddress node = CassandraNode.shared().contactPoint();
        try {
            while (true) {
                Socket driver = proxy.accept();
                var cassandra = new Socket(node.getAddress(), node.getPort());
                Thread.startVirtualThread(() -> forward(driver, cassandra));
                Thread.startVirtualThread(() -> forward(cassandra, driver));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void forward(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var in = new DataInputStream(from.getInputStream());
            var out = new DataOutputStream(to.getOutputStream());
            while (true) {
                byte[] header = in.readNBytes(BEFORE_LENGTH);
                byte[] body = in.readNBytes(in.readInt());
                String next = toLose.peek();
                if (next != null && new String(body, StandardCharsets.ISO_8859_1).contains(next)) {
                    toLose.remove(next);
                } else {
                    out.write(header);
                    out.writeInt(body.length);
                    out.write(body);
                }
            }
        } catch (IOException _) {
            // One side has closed; the other is closed, too.
        }
    }
}
