package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.admin.cluster.AdoptStore;
import io.culver.node.admin.recipient.ListWaiting;
import io.culver.node.admin.recipient.StopWaiting;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.LookupClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an MTA learns of an account that an empty or a restored store lacks. */
@Tag("slow")
class MissingAccountsTest {
    private static final String BOB = "bob@example.org";
    private static final Map<String, Object> PORTS =
            Map.of(
                    "culver.lmtp.enabled",
                    true,
                    "culver.lmtp.port",
                    0,
                    "culver.lookup.enabled",
                    true,
                    "culver.lookup.port",
                    0);

    @TempDir private Path data;
    @TempDir private Path aside;

    private static void assertBobGets(CulverServer server, String reply, String lookup)
            throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address());
                var postfix = new LookupClient(server.lookup().orElseThrow())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<"
                            + BOB
                            + ">\nS: "
                            + reply);
            assertTrue(postfix.find("recipients", BOB).startsWith(lookup));
            // Postfix asks these for outgoing mail, too.
            assertEquals("NOTFOUND ", postfix.find("groups", "eve@example.com"));
            assertEquals("NOTFOUND ", postfix.find("recipients", "example.com"));
        }
    }

    @Test
    void mailWaitsUntilTheOperatorEndsThat() throws IOException {
        try (CulverServer server = Commands.serve(data, PORTS);
                AdministrationClient administration = AdministrationClient.open(data)) {
            assertBobGets(server, "451 4.1.1", "TEMP");
            Commands.addAccount(administration, "ada");
            assertBobGets(server, "550 5.1.1", "NOTFOUND");
            var _ = administration.backUp(aside.resolve("backup"));
            Commands.addAccount(administration, "bob");
            assertBobGets(server, "250", "OK");
        }
        Files.move(data.resolve("store"), aside.resolve("lost"));
        Files.move(aside.resolve("backup"), data.resolve("store"));

        try (CulverServer server = Commands.serve(data, PORTS);
                AdministrationClient administration = AdministrationClient.open(data)) {
            assertTrue(administration.run(new AdoptStore()).wasCopy());
            assertBobGets(server, "451 4.1.1", "TEMP");
            assertEquals(
                    BOB,
                    administration.run(new ListWaiting()).addresses().getFirst().address().value());

            assertTrue(administration.run(new StopWaiting()).reasons().isEmpty());
            assertBobGets(server, "550 5.1.1", "NOTFOUND");
        }
    }
}
