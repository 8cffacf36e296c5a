package io.culver.imap.extension.multisearch;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.imap.host.CulverHost;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ESEARCH searches many mailboxes with one call. RFC 7377, rule J18 */
class EsearchTest {
    private static final int MAILBOXES = 300;

    private final CulverHost host = new CulverHost(Optional.empty());
    private ImapClient client;

    @BeforeEach
    void logIn() {
        host.newAccount();
        client = newClient();
    }

    @AfterEach
    void stop() {
        client.close();
        host.close();
    }

    @Test
    @Tag("slow")
    void searchesHundredsOfMailboxesWithOneCall() {
        for (int i = 0; i < MAILBOXES; i++) {
            fill("box" + i, i % 2 == 0 ? "even" : "odd");
        }
        // FUZZY waits until all are indexed
        client.command("ESEARCH IN (personal) RETURN (COUNT) FUZZY TEXT even").orThrow();
        eventually(() -> host.answered(MessagesGrpc.getSearchMailboxesMethod()) == 1);
        long before = host.answered(SearchGrpc.getQueryMethod());
        Response found = client.command("ESEARCH IN (personal) RETURN (COUNT) TEXT even").orThrow();

        assertEquals(MAILBOXES / 2, found.untagged().size());
        eventually(() -> host.answered(MessagesGrpc.getSearchMailboxesMethod()) == 2);
        assertEquals(before + 1, host.answered(SearchGrpc.getQueryMethod()));
        assertEquals(0, host.answered(MailboxesGrpc.getOpenMethod()));
        assertEquals(0, host.answered(MessagesGrpc.getSearchMethod()));
    }

    /** With message numbers, each mailbox needs a call of its own. */
    @ParameterizedTest
    @ValueSource(strings = {"ALL", "1:*", "SUBJECT here"})
    void skipsAMailboxThatIsDeletedMeanwhile(String keys) {
        List.of("INBOX", "a", "b", "c").forEach(mailbox -> fill(mailbox, "here"));
        var held = new CountDownLatch(1);
        host.node().hold(MessagesGrpc.getSearchMailboxesMethod(), held);
        host.node().hold(MessagesGrpc.getSearchMethod(), held);
        long listed = host.answered(MailboxesGrpc.getListMethod());
        client.sendLine("slow ESEARCH IN (personal) RETURN (COUNT) " + keys);
        eventually(() -> host.answered(MailboxesGrpc.getListMethod()) > listed);
        try (ImapClient other = newClient()) {
            other.command("DELETE b").orThrow();
        }
        held.countDown();

        List<String> responses = new ArrayList<>();
        var end = client.readTo("slow", line -> responses.add(line.text()));
        assertEquals("slow OK ESEARCH completed", end.text());
        assertEquals(
                List.of("INBOX", "a", "c"),
                responses.stream()
                        .filter(line -> line.startsWith("* ESEARCH") && line.endsWith("COUNT 1"))
                        .map(line -> line.replaceAll(".* MAILBOX (\\w+) .*", "$1"))
                        .toList());
    }

    private ImapClient newClient() {
        ImapClient connected = host.connect();
        connected.read();
        host.login(connected);
        return connected;
    }

    private void fill(String mailbox, String subject) {
        if (!mailbox.equals("INBOX")) {
            client.command("CREATE " + mailbox).orThrow();
        }
        byte[] message = "Subject: %s\r\n\r\n".formatted(subject).getBytes(StandardCharsets.UTF_8);
        client.append(mailbox, message).orThrow();
    }
}
