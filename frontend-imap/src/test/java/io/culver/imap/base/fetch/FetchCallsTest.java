package io.culver.imap.base.fetch;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.imap.host.CulverHost;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The calls of the mailbox service that FETCH needs. Each costs a round trip. */
class FetchCallsTest {
    private final CulverHost host = new CulverHost(Optional.empty());
    private ImapClient client;

    @BeforeEach
    void logIn() {
        host.newAccount();
        client = host.connect();
        client.read();
        host.login(client);
    }

    @AfterEach
    void stop() {
        client.close();
        host.close();
    }

    @Test
    void storesNothingIfAllMessagesAreSeen() {
        for (String subject : new String[] {"one", "two"}) {
            client.append("INBOX", message(subject, 1)).orThrow();
        }
        client.command("SELECT INBOX").orThrow();
        client.command("FETCH 1:2 BODY[]").orThrow();
        eventually(() -> host.answered(MessagesGrpc.getStoreMethod()) == 1);
        client.command("FETCH 1:2 BODY[]").orThrow();
        client.command("FETCH 2 BODY[]").orThrow();
        client.command("STORE 1 +FLAGS (\\Flagged)").orThrow();
        eventually(() -> host.answered(MessagesGrpc.getStoreMethod()) > 1);
        assertEquals(2, host.answered(MessagesGrpc.getStoreMethod()));
    }

    @Test
    void readsOnlyLargeMessages() {
        client.append("INBOX", message("small", 1)).orThrow();
        client.append("INBOX", message("large", 200_000)).orThrow();
        client.command("SELECT INBOX").orThrow();
        client.command("FETCH 1 (BODY.PEEK[] BODY.PEEK[TEXT])").orThrow();
        client.command("FETCH 1 BODY[]").orThrow();
        client.command("FETCH 2 BODY[]").orThrow();
        eventually(() -> host.answered(MessagesGrpc.getReadMethod()) > 0);
        assertEquals(1, host.answered(MessagesGrpc.getReadMethod()));
    }

    private static byte[] message(String subject, int length) {
        return "Subject: %s\r\n\r\n%s\r\n"
                .formatted(subject, "x".repeat(length))
                .getBytes(StandardCharsets.UTF_8);
    }
}
