package io.culver.lmtp.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.store.ShortContent;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.runtime.probe.SlowCalls;
import io.culver.testkit.net.SmtpSink;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an MTA gets from Sieve scripts. */
class SmtpRelayTest {
    private static final String ADA = "ada@example.org";
    private static final String BOB = "bob@example.net";
    private static final String PLAIN = "Subject: a\r\n\r\n";

    private SmtpSink mta;

    /** Offers no extensions. */
    private SmtpSink oldMta;

    @BeforeEach
    void start() throws IOException {
        mta = new SmtpSink(0, "8BITMIME", "SMTPUTF8");
        oldMta = new SmtpSink(0);
    }

    @AfterEach
    void stop() throws IOException {
        mta.close();
        oldMta.close();
    }

    private static RelayServer local(InetSocketAddress address) {
        return new RelayServer(address, Optional.empty(), PrivateNetworks.loopback());
    }

    private static Relay relay(SmtpSink sink) {
        return new SmtpRelay(
                local(sink.address()),
                Clock.fixed(Instant.parse("2026-01-02T12:30:45Z"), ZoneOffset.UTC),
                new SlowCalls(Clock.systemUTC()));
    }

    private static SmtpSink.Mail forward(SmtpSink sink, String from, String to, String message) {
        try (Relay.Connection connection = relay(sink).connect()) {
            connection.forward(
                    new Relay.Forward(from, to, new ShortContent(message.getBytes(UTF_8)), false));
        }
        return sink.accepted().getLast();
    }

    private static SmtpSink.Mail send(SmtpSink sink, AutomaticReply reply) {
        try (Relay.Connection connection = relay(sink).connect()) {
            connection.reply(reply);
        }
        return sink.accepted().getLast();
    }

    private static AutomaticReply replyTo(String address) {
        return new AutomaticReply(address, ADA, "", "Away", "away", false, List.of());
    }

    @Test
    void forwardsMessagesAsTheyAre() {
        assertEquals(
                new SmtpSink.Mail(
                        "MAIL FROM:<ada@example.org>",
                        "RCPT TO:<bob@example.net>",
                        "Subject: a\n\n..\nb\n"),
                forward(mta, ADA, BOB, "Subject: a\n\n.\r\nb\r\n"));
        assertEquals("MAIL FROM:<>", forward(mta, "", BOB, PLAIN).mail());
    }

    /** RFC 5321 §3.2 */
    @ParameterizedTest
    @ValueSource(strings = {"421 Busy", SmtpSink.CLOSE})
    void aRefusedEhloIsNoRefusalOfMail(String replyToHelo) {
        oldMta.reply("EHLO", () -> "502 Unknown command");
        assertEquals("RCPT TO:<bob@example.net>", forward(oldMta, ADA, BOB, PLAIN).rcpt());

        oldMta.reply("HELO", () -> replyToHelo);
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, relay(oldMta)::connect).error());
    }

    @Test
    void sendsAMimeReplyWithoutAHeaderAsText() {
        var reply = new AutomaticReply(BOB, ADA, "", "Away", "Back at 9:30", true, List.of());
        String text = send(mta, reply).text();
        assertTrue(text.endsWith("\n\nBack at 9:30\n"), text);
    }

    /** RFC 6152 §3 */
    @Test
    void declaresEightBitText() {
        assertEquals(
                new SmtpSink.Mail(
                        "MAIL FROM:<ada@example.org> BODY=8BITMIME",
                        "RCPT TO:<bob@example.net>",
                        "Subject: a\n\nÆrø\n"),
                forward(mta, ADA, BOB, PLAIN + "Ærø\r\n"));
        assertEquals(
                "MAIL FROM:<ada@example.org>", forward(oldMta, ADA, BOB, PLAIN + "Ærø").mail());
    }

    /** RFC 6531 §3.4 */
    @ParameterizedTest
    @CsvSource({
        "paweł@example.net, paweł@example.net",
        "zoë@example.net, zoë@example.net",
        "用户@bücher.example, 用户@xn--bcher-kva.example",
        "\"ş ş\"@example.net, \"ş ş\"@example.net",
    })
    void sendsOtherLettersOnlyWithSmtpUtf8(String address, String sent) {
        SmtpSink.Mail to = forward(mta, ADA, address, PLAIN);
        assertEquals("MAIL FROM:<ada@example.org> SMTPUTF8", to.mail());
        assertEquals("RCPT TO:<" + sent + ">", to.rcpt());
        assertEquals("MAIL FROM:<" + sent + "> SMTPUTF8", forward(mta, address, BOB, PLAIN).mail());
        SmtpSink.Mail reply = send(mta, replyTo(address));
        assertEquals("MAIL FROM:<> BODY=8BITMIME SMTPUTF8", reply.mail());
        assertEquals("RCPT TO:<" + sent + ">", reply.rcpt());
        assertTrue(reply.text().contains("\nTo: " + sent + "\n"), reply.text());

        for (Runnable sending :
                List.<Runnable>of(
                        () -> forward(oldMta, ADA, address, PLAIN),
                        () -> forward(oldMta, address, BOB, PLAIN),
                        () -> send(oldMta, replyTo(address)))) {
            assertEquals(MailError.CANNOT, assertThrows(MailException.class, sending::run).error());
        }
        assertEquals(List.of(), oldMta.accepted());
    }

    @ParameterizedTest
    @CsvSource({
        "Bob@šport.example, Bob@xn--port-f6a.example",
        "bob@BÜCHER.example, bob@xn--bcher-kva.example",
        // IDNA2003 maps these two to other domains. RFC 5894 §7.2
        "bob@faß.example, bob@xn--fa-hia.example",
        "bob@βόλος.example, bob@xn--nxasmm1c.example",
        "b..b.@example.net, b..b.@example.net",
        "\"b b\"@example.net, \"b b\"@example.net",
    })
    void sendsToAnyMtaIfTheLocalPartIsAscii(String address, String sent) {
        SmtpSink.Mail forwarded = forward(oldMta, address, address, PLAIN);
        assertEquals("MAIL FROM:<" + sent + ">", forwarded.mail());
        assertEquals("RCPT TO:<" + sent + ">", forwarded.rcpt());
        assertEquals("RCPT TO:<" + sent + ">", send(oldMta, replyTo(address)).rcpt());
    }

    @Test
    void leavesMalformedDomainsToTheMta() {
        String address = "bob@a\u2024b.example";
        assertEquals("RCPT TO:<" + address + ">", forward(mta, ADA, address, PLAIN).rcpt());
        assertThrows(MailException.class, () -> forward(oldMta, ADA, address, PLAIN));
    }

    @ParameterizedTest
    @CsvSource({
        "greeting, 421 4.3.2 Busy, UNAVAILABLE",
        "greeting, 554 5.7.1 Not you, CANNOT",
        "greeting, close, UNAVAILABLE",
        "MAIL, 452 4.3.1 Disk full, UNAVAILABLE",
        "MAIL, 553 5.1.8 Bad sender, CANNOT",
        "MAIL, close, UNAVAILABLE",
        "RCPT, 450 4.1.2 Later, UNAVAILABLE",
        "RCPT, 554 5.7.1 Relay access denied, CANNOT",
        "RCPT, 550 5.1.1 <νίκος@example.org>: User unknown, CANNOT",
        "RCPT, close, UNAVAILABLE",
        "DATA, 451 4.3.0 Later, UNAVAILABLE",
        "DATA, 554 5.5.1 Never, CANNOT",
        "DATA, close, UNAVAILABLE",
        "dot, 451 4.7.1 Scanner is down, UNAVAILABLE",
        "dot, 550 5.7.1 Spam, CANNOT",
        "dot, close, OUTCOME_UNKNOWN",
    })
    void reportsWhatTheMtaReplies(String step, String reply, MailError error) {
        mta.reply(step, () -> reply);
        mta.reply("RSET", () -> SmtpSink.CLOSE);

        MailException failure =
                assertThrows(MailException.class, () -> forward(mta, ADA, BOB, PLAIN));

        assertEquals(error, failure.error());
        if (!reply.equals(SmtpSink.CLOSE)) {
            assertEquals("The relay replied: " + reply, failure.getMessage());
        }
    }

    /** RFC 2047, RFC 5230 §5 */
    @Test
    void encodesReplies() {
        SmtpSink.Mail sent =
                send(
                        mta,
                        new AutomaticReply(
                                BOB,
                                ADA,
                                "Adélaïde",
                                "Auto: Grüße",
                                "Bis Montag, tschüß",
                                false,
                                List.of("<1@example.net>", "<2@example.net>")));

        assertEquals("MAIL FROM:<>", sent.mail());
        List<String> expected =
                List.of(
                        "Date: Fri, 2 Jan 2026 12:30:45 +0000 (UTC)",
                        "From: =?UTF-8?Q?Ad=C3=A9la=C3=AFde?= <ada@example.org>",
                        "To: bob@example.net",
                        "Subject: =?UTF-8?Q?Auto=3A_Gr=C3=BC=C3=9Fe?=",
                        "Auto-Submitted: auto-replied",
                        "In-Reply-To: <2@example.net>",
                        "References: <1@example.net> <2@example.net>",
                        "Bis Montag, tsch=C3=BC=C3=9F");
        assertTrue(sent.text().lines().toList().containsAll(expected), sent.text());
        assertEquals(
                List.of("@example.org>"),
                sent.text()
                        .lines()
                        .filter(it -> it.startsWith("Message-ID:"))
                        .map(it -> it.substring(it.indexOf('@')))
                        .toList());
    }

    /** RFC 5230 §4.6 */
    @Test
    void sendsMimeEntitiesAsReplies() {
        String entity = "Content-Type: text/html; charset=utf-8\r\nTo: x\r\n\r\n<p>away</p>\r\n";

        String sent =
                send(mta, new AutomaticReply(BOB, ADA, "", "Away", entity, true, List.of())).text();

        List<String> expected =
                List.of("Content-Type: text/html; charset=utf-8", "Subject: Away", "<p>away</p>");
        assertTrue(sent.lines().toList().containsAll(expected), sent);
        assertEquals(
                List.of("To: " + BOB), sent.lines().filter(it -> it.startsWith("To:")).toList());
    }

    /** RFC 5322 §2.1.1 */
    @ParameterizedTest
    @ValueSource(strings = {"x", "ä", "🐦", "a, \"b\""})
    void keepsTheLinesOfRepliesShort(String piece) throws Exception {
        String text = piece.repeat(2000);
        String html = "Content-Type: text/html; charset=utf-8\r\n\r\n" + text;
        String parts =
                "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n" + html + "\r\n--b--\r\n";

        MimeMessage plain = read(new AutomaticReply(BOB, ADA, text, text, text, false, List.of()));
        MimeMessage single = read(new AutomaticReply(BOB, ADA, "", "", html, true, List.of()));
        MimeMessage nested = read(new AutomaticReply(BOB, ADA, "", "", parts, true, List.of()));

        assertEquals(text, plain.getSubject());
        assertEquals(text, ((InternetAddress) plain.getFrom()[0]).getPersonal());
        assertEquals(text, plain.getContent().toString().strip());
        assertEquals(text, single.getContent().toString().strip());
        assertEquals(text, ((Multipart) nested.getContent()).getBodyPart(0).getContent());
    }

    private MimeMessage read(AutomaticReply reply) throws Exception {
        String sent = send(mta, reply).text();
        assertTrue(sent.lines().allMatch(line -> line.getBytes(UTF_8).length <= 998));
        return new MimeMessage(
                Session.getInstance(new Properties()),
                new ByteArrayInputStream(sent.getBytes(UTF_8)));
    }

    /** The MTA never replies. */
    @Test
    @Tag("slow")
    void waitsLongerForTheReplyToTheLastDot() {
        var ended = new CompletableFuture<String>();
        mta.reply(SmtpSink.DOT, ended::join);
        var lastDot = Duration.ofSeconds(3);
        try (var smtp = new SmtpConnection(local(mta.address()), lastDot.dividedBy(2), lastDot)) {
            smtp.open(new SlowCalls(Clock.systemUTC()));
            smtp.begin(ADA, BOB, false, false);
            long begun = System.nanoTime();
            var message = new ByteArrayInputStream(PLAIN.getBytes(UTF_8));
            var failure = assertThrows(MailException.class, () -> smtp.finish(message));
            assertEquals(MailError.OUTCOME_UNKNOWN, failure.error());
            assertTrue(System.nanoTime() - begun > lastDot.toNanos() * 3 / 4);
        } finally {
            ended.complete(SmtpSink.CLOSE);
        }
    }

    @Test
    void aRelayWhoseNameIsUnknownIsAwayForNow() {
        var relay =
                new SmtpRelay(
                        local(InetSocketAddress.createUnresolved("relay.invalid", 25)),
                        Clock.systemUTC(),
                        new SlowCalls(Clock.systemUTC()));
        var failure = assertThrows(MailException.class, relay::connect);
        assertEquals(MailError.UNAVAILABLE, failure.error());
        assertTrue(String.valueOf(failure.getMessage()).contains("no such host: relay.invalid"));
    }
}
