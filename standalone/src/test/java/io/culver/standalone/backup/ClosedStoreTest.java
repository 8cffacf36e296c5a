package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restored store serves the operator's commands, and nobody else until it is opened. */
@Tag("slow")
class ClosedStoreTest {
    private static final Map<String, Object> LMTP =
            Map.of("culver.lmtp.enabled", true, "culver.lmtp.port", 0);

    @TempDir private Path folder;
    private Path data = Path.of("");

    @BeforeEach
    void restore() throws IOException {
        data = folder.resolve("restored");
        Path original = folder.resolve("original");
        try (CulverServer _ = Commands.serve(original);
                AdministrationClient administration = AdministrationClient.open(original)) {
            Commands.addAccount(administration, "ada");
            var _ = administration.backUp(data.resolve("store"));
        }
    }

    @Test
    void defersLoginsAndDeliveriesUntilItIsAdopted() throws IOException {
        Commands.serve(data).close();
        try (CulverServer server = Commands.serve(data, LMTP)) {
            assertTrue(logIn(server).startsWith("NO [UNAVAILABLE]"));
            assertRecipient(server, "451");
            assertTrue(run("account list").contains("ada"));

            run("cluster adopt");

            assertTrue(logIn(server).startsWith("OK"));
            assertRecipient(server, "250");
        }
    }

    @Test
    void aRehearsalIsOpenAndStaysACopy() throws IOException {
        Commands.rehearse(data).close();
        try (CulverServer server = Commands.serve(data, LMTP)) {
            assertTrue(logIn(server).startsWith("OK"));
            assertRecipient(server, "250");
            assertTrue(run("cluster status").contains("copy of a backup"));
        }
        assertFalse(Files.exists(folder.resolve("original/store/SUCCESSOR")));
    }

    @Test
    void theFiltersOfARehearsalSendNothing() throws IOException {
        Commands.rehearse(data).close();
        Path script = Files.writeString(folder.resolve("script"), "redirect \"b@example.net\";");
        Path global =
                Files.writeString(
                        folder.resolve("global"),
                        "require \"copy\"; redirect :copy \"c@example.net\";");
        byte[] message = "Subject: offer\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        Map<String, Object> keys = new HashMap<>(LMTP);
        try (var relay = new SmtpSink(0)) {
            keys.put("culver.lmtp.relay", "127.0.0.1:" + relay.address().getPort());
            keys.put("culver.sieve.before", global.toString());
            try (CulverServer server = Commands.serve(data, keys);
                    var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
                run("sieve put ada main " + script);
                run("sieve activate ada main");
                mta.greet();

                assertTrue(mta.deliver("ada@example.org", message).startsWith("250"));
                assertEquals(List.of(), relay.accepted());

                // The former store lacks this filter, so a plain adoption would deactivate it.
                run("cluster adopt --as-backed-up");
                assertTrue(mta.deliver("ada@example.org", message).startsWith("250"));
                assertEquals(2, relay.accepted().size());
            }
        }
    }

    private String run(String words) {
        return Commands.output(0, (words + " --data=" + data).split(" "));
    }

    private static String logIn(CulverServer server) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            return client.login("ada", Commands.PASSWORD).status();
        }
    }

    private static void assertRecipient(CulverServer server, String reply) throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<ada@example.org>\nS: "
                            + reply);
        }
    }
}
