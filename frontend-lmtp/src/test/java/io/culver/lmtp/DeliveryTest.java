package io.culver.lmtp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an MTA sees, and what the recipients get. */
class DeliveryTest {
    /** A Received field as Postfix adds it. */
    private static final String QUEUED =
            """
            Received: from a.example (a.example [192.0.2.1])
            	by mx.example.org (Postfix) with ESMTPS id 4dZ9X21LQjz5;
            	Mon, 5 Jan 2026 10:00:00 +0000 (UTC)
            """
                    .replace("\n", "\r\n");

    @TempDir private Path directory;
    private DeliveryHost host;
    private LmtpClient client;

    @BeforeEach
    void start() throws IOException {
        host = new DeliveryHost(directory);
        host.addAccount("ada@example.org", "INBOX", "Lists");
        host.addAccount("bob@example.org", "INBOX");
        client = host.connect();
        client.greet();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        host.close();
    }

    @Test
    void repliesToEachRecipient() throws IOException {
        client.play(
                """
                C: MAIL FROM:<eve@example.com> SIZE=30
                S: 250 2.1.0
                C: RCPT TO:<ada+lists@example.org>
                S: 250 2.1.5
                C: RCPT TO:<nobody@example.org>
                S: 550 5.1.1
                C: RCPT TO:<bob@example.org>
                S: 250 2.1.5
                C: DATA
                S: 354
                C: Subject: news
                C:
                C: ..
                C: .
                S: 250 2.0.0
                S: 250 2.0.0
                C: RCPT TO:<bob@example.org>
                S: 503 5.5.1
                C: QUIT
                S: 221 2.0.0
                S: (closed)
                """);
        List<String> lists = host.messages("ada@example.org", "Lists");
        assertEquals(1, lists.size());
        String message = lists.getFirst();
        assertTrue(
                message.startsWith(
                        """
                        Return-Path: <eve@example.com>
                        Delivered-To: ada+lists@example.org
                        Received: from mx.example.org ([127.0.0.1])
                        	by mail.example.org with LMTP id \
                        """
                                .replace("\n", "\r\n")),
                message);
        assertTrue(message.endsWith("\r\nSubject: news\r\n\r\n.\r\n"), message);
        assertEquals(1, host.messages("bob@example.org", "INBOX").size());
    }

    @Test
    void refusesWhatIsOutOfOrder() throws IOException {
        try (LmtpClient other = host.connect()) {
            other.play(
                    """
                    S: 220 mail.example.org
                    C: MAIL FROM:<a@b.org>
                    S: 503 5.5.1
                    C: EHLO a
                    S: 500 5.5.1
                    """);
        }
        client.play(
                """
                C: RCPT TO:<ada@example.org>
                S: 503 5.5.1
                C: MAIL FROM:<a@b.org> SIZE=2097153
                S: 552 5.3.4
                C: MAIL FROM:<a@b.org> BODY=BINARYMIME
                S: 250
                C: MAIL FROM:<a@b.org>
                S: 503 5.5.1
                C: DATA
                S: 503 5.5.1 No recipient
                C: BDAT 6 LAST
                C: RSET
                S: 503 5.5.1 No recipient
                C: RCPT TO:<ada@example.org>
                S: 250 2.1.5
                C: DATA
                S: 503 5.5.1
                """);
    }

    /** The session begins anew, but keeps what the proxy has reported. */
    @Test
    void namesTheClientOfAProxy() throws IOException {
        client.play(
                """
                C: XCLIENT ADDR=IPV6:2001:db8::1 PORT=40000
                S: 220 mail.example.org
                C: MAIL FROM:<>
                S: 503 5.5.1 Send LHLO first
                C: XCLIENT HELO=relay.example.org
                S: 220 mail.example.org
                """);
        client.greet();
        client.play(
                """
                C: MAIL FROM:<>
                S: 250
                C: XCLIENT HELO=other
                S: 503 5.5.1
                C: RSET
                S: 250
                """);
        deliver("ada@example.org", "");
        assertEquals("250 2.0.0 Delivered", client.reply());
        String message = host.messages("ada@example.org", "INBOX").getFirst();
        assertTrue(
                message.contains(
                        "Received: from relay.example.org ([IPv6:2001:db8:0:0:0:0:0:1])\r\n"),
                message);
    }

    @Test
    void disconnectsClientsOfOtherProtocols() throws IOException {
        client.play(
                """
                C: POST / HTTP/1.1
                S: 500 5.5.1
                C: Host: localhost
                S: 500 5.5.1
                C: Content-Type: text/plain
                S: 500 5.5.1
                C: Content-Length: 100
                S: 500 5.5.1
                C:
                S: 500 5.5.1
                S: 421 4.7.0
                S: (closed)
                """);
    }

    @Test
    void takesNoPartOfAMessageForACommand() throws IOException {
        client.send("BDAT many LAST\r\nMAIL FROM:<>\r\n");
        client.play("S: 421 4.5.4\nS: (closed)");
    }

    @Test
    void takesBinaryMessagesInChunks() throws IOException {
        client.send(
                "MAIL FROM:<> BODY=BINARYMIME\r\nRCPT TO:<ada@example.org>\r\n"
                        + "BDAT 5\r\n\r\n\0\n.BDAT 4 LAST\r\n\r\n.\r");
        client.play("S: 250\nS: 250\nS: 250 2.0.0 5 octets\nS: 250 2.0.0 Delivered");
        String message = host.messages("ada@example.org", "INBOX").getFirst();
        assertTrue(message.endsWith("+0000\r\n\r\n\0\n.\r\n.\r"), message);
    }

    /** No header, 8-bit text without a header that announces it, bare line ends, nothing at all. */
    @ParameterizedTest
    @ValueSource(strings = {"Hello.\r\n", "\r\n\u00e4\u0000\r\n", "a\n.\nb\rc\r\n", ""})
    void keepsUnusualMessagesAsTheyAre(String message) throws IOException {
        deliver("ada@example.org", message);
        assertEquals("250 2.0.0 Delivered", client.reply());
        String stored = host.messages("ada@example.org", "INBOX").getFirst();
        assertTrue(stored.endsWith("+0000\r\n" + message), stored);
    }

    /** Sends a message and reads all replies but the last. */
    private void deliver(String recipient, String message) throws IOException {
        client.send(
                "MAIL FROM:<eve@example.com>\r\nRCPT TO:<"
                        + recipient
                        + ">\r\nDATA\r\n"
                        + message
                        + ".\r\n");
        client.play("S: 250\nS: 250\nS: 354");
    }

    @Test
    void deliversAMessageThatTheMtaRepeatsOnlyOnce() throws IOException {
        for (int i = 0; i < 2; i++) {
            deliver("ada@example.org", QUEUED + "Subject: once\r\n\r\n");
            assertEquals("250 2.0.0 Delivered", client.reply());
            deliver("bob@example.org", "Subject: twice\r\n\r\n");
            assertEquals("250 2.0.0 Delivered", client.reply());
        }
        assertEquals(1, host.messages("ada@example.org", "INBOX").size());
        assertEquals(2, host.messages("bob@example.org", "INBOX").size());
    }

    /** The messages do not fit in memory. */
    @Test
    void refusesOnlyWhatIsTooLarge() throws IOException {
        String line = "x".repeat(998) + "\r\n";
        String fits = line.repeat(600);
        deliver("ada@example.org", fits);
        assertEquals("250 2.0.0 Delivered", client.reply());
        assertTrue(host.messages("ada@example.org", "INBOX").getFirst().endsWith("\r\n" + fits));

        deliver("ada@example.org", fits);
        assertEquals("452 4.2.2", client.reply().substring(0, 9));
        deliver("bob@example.org", line.repeat(DeliveryHost.MESSAGE / 1000 + 1));
        assertEquals("552 5.3.4", client.reply().substring(0, 9));
        assertEquals(List.of(), host.messages("bob@example.org", "INBOX"));
        try (Stream<Path> files = Files.list(host.incoming)) {
            assertEquals(List.of(), files.toList());
        }
    }

    @Test
    void storesNothingOfAClientThatEndsInData() throws IOException {
        client.send("MAIL FROM:<>\r\nRCPT TO:<ada@example.org>\r\nDATA\r\nSubject: half\r\n");
        client.finish();
        client.play("S: 250\nS: 250\nS: 354\nS: (closed)");
        assertEquals(List.of(), host.messages("ada@example.org", "INBOX"));
    }

    @Test
    @Tag("slow")
    void answersEachOfManyRecipients() throws IOException {
        var commands = new StringBuilder("MAIL FROM:<>\r\n");
        for (int i = 0; i < 1000; i++) {
            commands.append("RCPT TO:<")
                    .append(i % 2 == 0 ? "ada+" : "unknown")
                    .append(i)
                    .append("@example.org>\r\n");
        }
        client.send(commands + "DATA\r\nSubject: all\r\n\r\n.\r\n");
        assertEquals("250 2.1.0 OK", client.reply());
        for (int i = 0; i < 1000; i++) {
            assertEquals(i % 2 == 0 ? "250" : "550", client.reply().substring(0, 3));
        }
        assertEquals("354", client.reply().substring(0, 3));
        for (int i = 0; i < 500; i++) {
            assertEquals("250 2.0.0 Delivered", client.reply());
        }
        assertEquals(500, host.messages("ada@example.org", "INBOX").size());
    }

    @Test
    void storesOneCopyForARepeatedRecipient() throws IOException {
        String spellings =
                "RCPT TO:<ada@example.org>\r\nRCPT TO:<ADA@Example.org>\r\nRCPT TO:<\"ada\"@example.org>\r\n";
        client.send("MAIL FROM:<>\r\n" + spellings.repeat(333) + "RCPT TO:<bob@example.org>\r\n");
        client.play("S: 250\n".repeat(1001) + "C: DATA\nS: 354\nC: Subject: once\nC:\nC: .");
        client.play("S: 250 2.0.0 Delivered\n".repeat(1000) + "C: QUIT\nS: 221");
        assertEquals(1, host.messages("ada@example.org", "INBOX").size());
        assertEquals(1, host.messages("bob@example.org", "INBOX").size());
    }

    @Test
    void disconnectsAClientWhoseCommandHasNoEnd() throws IOException {
        client.send("x".repeat(LmtpLimits.ENDLESS_LINE + 1));
        client.play("S: 421 4.5.2\nS: (closed)");
    }

    @Test
    void deliversToDisabledAccounts() throws IOException {
        host.disable("bob@example.org");
        deliver("bob@example.org", "");
        assertEquals("250 2.0.0 Delivered", client.reply());
    }

    @Test
    void listensOnAUnixSocket() throws IOException {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(host.socket))) {
            channel.write(ByteBuffer.wrap("LHLO a\r\nQUIT\r\n".getBytes(US_ASCII)));
            byte[] replies = Channels.newInputStream(channel).readAllBytes();
            String text = new String(replies, US_ASCII);
            assertTrue(text.startsWith("220 mail.example.org"), text);
            assertTrue(text.endsWith("\r\n221 2.0.0 Bye\r\n"), text);
        }
    }

    /** An outage never makes mail bounce. */
    @Test
    @Tag("slow")
    void defersMailWhileTheMailboxServiceIsAway() throws Exception {
        client.play(
                """
                C: MAIL FROM:<>
                S: 250
                C: RCPT TO:<ada@example.org>
                S: 250
                """);
        host.stopService();
        client.play(
                """
                C: RCPT TO:<bob@example.org>
                S: 451 4.3.0
                C: RCPT TO:<nobody@example.org>
                S: 451 4.3.0
                C: DATA
                S: 354
                C: .
                S: 451 4.3.0
                """);
        host.startService();
        deliver("ada@example.org", "");
        assertEquals("250 2.0.0 Delivered", client.reply());
    }
}
