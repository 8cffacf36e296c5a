package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.NameForm;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts name mailboxes as mail programs show them, or as they are stored. */
class ScriptNamesTest {
    private static final String ADA = "ada@example.org";
    private static final NameForm COURIER = NameForm.of('.', "INBOX.");

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void filesIntoTheMailboxThatIsMeant(boolean isOwnForm) throws IOException {
        try (var host =
                new DeliveryHost(directory, false, isOwnForm ? NameForm.STANDARD : COURIER)) {
            host.addAccount(
                    ADA,
                    "INBOX",
                    "Lists/Work",
                    "Lists/Play",
                    "Entwürfe/Alt",
                    "v1.2",
                    "a\u2215b",
                    "Old/Mail");
            if (isOwnForm) {
                host.annotate(ADA, COURIER.annotations());
            }
            deliver(
                    host,
                    "fileinto \"INBOX.Lists.Work\"; fileinto \"Lists.Play\"; fileinto \"v1.2\"; fileinto \"a/b\"; fileinto \"Old/Mail\";");
            deliver(host, "fileinto \"INBOX.Entw&APw-rfe.Alt\";");
            deliver(
                    host,
                    "require \"mailbox\"; if mailboxexists \"INBOX.Lists\" { fileinto :create \"INBOX.New.One\"; fileinto :create \"New/Two\"; }");

            for (String mailbox :
                    List.of(
                            "Lists/Work",
                            "Lists/Play",
                            "v1.2",
                            "a\u2215b",
                            "Old/Mail",
                            "Entwürfe/Alt",
                            "New/One",
                            "New/Two")) {
                assertEquals(1, host.messages(ADA, mailbox).size(), mailbox);
            }
            assertEquals(List.of(), host.messages(ADA, "INBOX"));
        }
    }

    private static void deliver(DeliveryHost host, String script) throws IOException {
        host.setScript(ADA, "require \"fileinto\"; " + script);
        try (LmtpClient mta = host.connect()) {
            mta.greet();
            String reply =
                    mta.deliver(ADA, "Subject: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertTrue(reply.startsWith("250"), reply);
        }
    }
}
