package io.culver.imap.extension.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.imap.RunningIdle;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many sessions of an account are notified of one change with few calls. */
class IdleManySessionsTest {
    private static final int SESSIONS = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final byte[] MESSAGE =
            "Subject: new\r\n\r\nnew\r\n".getBytes(StandardCharsets.US_ASCII);

    /** NOTIFY needs at most three calls for the account, and none for the counters of a mailbox. */
    @Test
    @Tag("slow")
    void notifySharesOneCall() {
        List<ImapClient> clients = new ArrayList<>();
        try (CulverHost host = new CulverHost(Optional.empty())) {
            host.newAccount();
            for (int i = 0; i <= SESSIONS; i++) {
                ImapClient client = host.connect();
                clients.add(client);
                client.read();
                host.login(client);
                if (i == 0) {
                    // Allocates a block of ids, so that the next APPEND need not.
                    client.append("INBOX", MESSAGE).orThrow();
                } else {
                    client.command("NOTIFY SET (personal (MessageNew MessageExpunge))").orThrow();
                }
            }
            long news = host.answered(ChangesGrpc.getNewsMethod());
            long others = host.answered(MailboxesGrpc.getStatusMethod());
            clients.getFirst().append("INBOX", MESSAGE).orThrow();
            for (ImapClient client : clients.subList(1, clients.size())) {
                String text = client.read(PATIENCE).orElseThrow().text();
                assertTrue(text.startsWith("* STATUS INBOX (MESSAGES 2 "), text);
            }
            long calls = host.answered(ChangesGrpc.getNewsMethod()) - news;
            assertTrue(calls <= 3, calls + " calls");
            assertEquals(others, host.answered(MailboxesGrpc.getStatusMethod()));
        } finally {
            clients.forEach(ImapClient::close);
        }
    }

    /** IDLE needs at most three calls for the mailbox. RFC 9051 §6.3.13 */
    @Test
    void idleSharesOneCall() {
        List<ImapClient> clients = new ArrayList<>();
        try (CulverHost host = new CulverHost(Optional.empty())) {
            host.newAccount();
            List<RunningIdle> idling = new ArrayList<>();
            for (int i = 0; i <= SESSIONS; i++) {
                ImapClient client = host.connect();
                clients.add(client);
                client.read();
                host.login(client);
                if (i > 0) {
                    client.command("SELECT INBOX").orThrow();
                    idling.add(client.idle());
                } else {
                    client.command("CREATE INBOX");
                }
            }
            long before = host.answered(ChangesGrpc.getSinceMethod());
            clients.getFirst().append("INBOX", MESSAGE).orThrow();
            for (RunningIdle it : idling) {
                assertEquals(Optional.of("* 1 EXISTS"), it.next(PATIENCE).map(ResponseLine::text));
            }
            long calls = host.answered(ChangesGrpc.getSinceMethod()) - before;
            assertTrue(calls <= 3, calls + " calls");
        } finally {
            clients.forEach(ImapClient::close);
        }
    }
}
