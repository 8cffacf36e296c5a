package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A response is lost, and the account forgets the operation before the front end retries: the
 * client is disconnected, as the outcome is unknown, and nothing is done twice. RFC 9051 §7.1.5
 */
class ForgottenOperationTest {

    private static final CulverHost HOST = new CulverHost(Optional.empty());

    @BeforeEach
    void makeAccount() {
        HOST.newAccount();
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }

    private static byte[] message(int octets) {
        byte[] message = new byte[octets];
        Arrays.fill(message, (byte) 'a');
        message[0] = '\n';
        return message;
    }

    private static ImapClient loggedIn() {
        ImapClient client = HOST.connect();
        client.read();
        HOST.login(client);
        return client;
    }

    private static void assertMessages(int count) {
        try (ImapClient client = loggedIn()) {
            String status =
                    client.command("STATUS INBOX (MESSAGES)").orThrow().untagged().toString();
            assertTrue(status.contains("(MESSAGES " + count + ")"), status);
        }
    }

    /** A small message is uploaded again; for a large one, the front end asks for the outcome. */
    @ParameterizedTest(name = "{0} octets")
    @ValueSource(ints = {100, 400_000})
    void appendIsDoneOnce(int octets) {
        try (ImapClient client = loggedIn()) {
            HOST.node().cuts().cutNext(MessagesGrpc.getAppendMethod(), HOST::forgetOperations);

            assertThrows(UncheckedIOException.class, () -> client.append("INBOX", message(octets)));
        }
        assertMessages(1);
    }

    @Test
    void copyIsDoneOnce() {
        try (ImapClient client = loggedIn()) {
            client.append("INBOX", message(100)).orThrow();
            client.command("SELECT INBOX").orThrow();
            HOST.node().cuts().cutNext(MessagesGrpc.getCopyMethod(), HOST::forgetOperations);

            assertThrows(UncheckedIOException.class, () -> client.command("COPY 1 INBOX"));
        }
        assertMessages(2);
    }
}
