package io.culver.standalone.filter;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.model.LoginName;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts redirect and answer mail while the relay works, is slow, is away, or refuses. */
@Tag("slow")
class RelayedMailTest {
    private static final String ADA = "ada@example.org";
    private static final String EVE = "<eve@example.com>";
    private static final String REDIRECT = "redirect \"bob@example.net\";";
    private static final String COPY = "require \"copy\"; redirect :copy \"bob@example.net\";";
    private static final String AWAY = "require \"vacation\"; vacation \"away\";";
    private static final String DELIVERED = "250 2.0.0 Delivered";
    private static final String DEFERRED = "451 4.4.1 The relay is unavailable; try again later";

    @TempDir private static Path data;
    private static CulverServer server;
    private static AdministrationClient administration;
    private static ImapClient imap;
    private static int port;

    /** Counts the tests, so that each has scripts and messages of its own. */
    private static int round;

    private SmtpSink relay;
    private LmtpClient mta;

    @BeforeAll
    static void start() throws IOException {
        port = ReservedPort.next();
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0,
                                "culver.sieve.redirect-sender",
                                "sender",
                                "culver.lmtp.relay",
                                "127.0.0.1:" + port));
        administration = AdministrationClient.open(data);
        Commands.addAccount(administration, "ada");
        Commands.addAccount(administration, "grace");
        imap = Commands.logIn(server, "ada");
        imap.command("SELECT INBOX").orThrow();
    }

    @AfterAll
    static void stop() {
        imap.close();
        administration.close();
        server.close();
    }

    @BeforeEach
    void connect() throws IOException {
        round++;
        relay = new SmtpSink(port, "8BITMIME", "SMTPUTF8");
        mta = newMta();
    }

    private static LmtpClient newMta() throws IOException {
        var client = new LmtpClient(server.lmtp().orElseThrow().address());
        client.greet();
        return client;
    }

    @AfterEach
    void empty() throws IOException {
        mta.close();
        relay.close();
        imap.command("NOOP").orThrow();
        imap.command("UID STORE 1:* +FLAGS.SILENT (\\Deleted)").orThrow();
        imap.command("EXPUNGE").orThrow();
    }

    private static void activate(String script) {
        var operations = new OperationsClient(administration.channel());
        var name = new ScriptName("main");
        String own = script.replace("\"away\"", "\"away " + round + "\"") + " # " + round;
        operations.run(
                new PutScript(new LoginName(ADA), name, new ScriptText(own), Optional.empty()));
        operations.run(new ActivateScript(new LoginName(ADA), name, Optional.empty()));
    }

    /** Sends a message, and does not wait for the replies to it. */
    private static void send(LmtpClient mta, String from, List<String> to, String fields)
            throws IOException {
        mta.play("C: MAIL FROM:" + from + "\nS: 250");
        for (String recipient : to) {
            mta.play("C: RCPT TO:<" + recipient + ">\nS: 250");
        }
        mta.play("C: DATA\nS: 354");
        String message = fields + "To: " + ADA + "\nSubject: news\n\nText\n.";
        mta.play(message.replaceAll("(?m)^", "C: "));
    }

    private String deliver(String from, String fields) throws IOException {
        send(mta, from, List.of(ADA), fields);
        return mta.reply();
    }

    private String deliver() throws IOException {
        return deliver(EVE, "");
    }

    private static List<String> inbox() {
        imap.command("NOOP").orThrow();
        return imap.command("UID FETCH 1:* BODY.PEEK[]").orThrow().untagged().stream()
                .map(message -> message.text())
                .toList();
    }

    private static void assertKeptWithNotice(String reason) {
        List<String> messages = inbox();
        assertEquals(2, messages.size());
        assertTrue(messages.getFirst().contains("Return-Path: " + EVE), messages.getFirst());
        assertTrue(messages.getLast().contains("Subject: Your mail filter failed"));
        assertTrue(messages.getLast().contains(reason), messages.getLast());
    }

    private List<String> recipients() {
        return relay.accepted().stream().map(SmtpSink.Mail::rcpt).toList();
    }

    @Test
    void keepsTheLettersOfAddresses() throws IOException {
        activate("require \"vacation\"; redirect \"paweł@šport.example\"; vacation \"away\";");

        assertEquals(DELIVERED, deliver("<zoş@example.com> SMTPUTF8", ""));

        eventually(() -> recipients().size() == 2);
        assertEquals(
                List.of("RCPT TO:<paweł@xn--port-f6a.example>", "RCPT TO:<zoş@example.com>"),
                recipients());
        assertEquals("MAIL FROM:<zoş@example.com> SMTPUTF8", relay.accepted().getFirst().mail());
    }

    @Test
    void sendsWellFormedAddressesForAnInexactSender() throws IOException {
        activate("require \"vacation\"; redirect \"bob@example.net\"; vacation \"away\";");

        assertEquals(DELIVERED, deliver("<jörg k.@example.com.>", ""));

        eventually(() -> recipients().size() == 2);
        String sender = "<\"jörg k.\"@example.com>";
        assertEquals("MAIL FROM:" + sender + " SMTPUTF8", relay.accepted().getFirst().mail());
        assertEquals("RCPT TO:" + sender, recipients().getLast());
    }

    /** RFC 6531 §3.4 */
    @Test
    void declaresHeadersInUtf8AsTheMtaDid() throws IOException {
        activate(REDIRECT);

        deliver(EVE + " SMTPUTF8", "Comments: Ærø\n");
        deliver(EVE, "Comments: Ærø\n");
        deliver(EVE + " SMTPUTF8", "");

        assertEquals(
                List.of(" BODY=8BITMIME SMTPUTF8", " BODY=8BITMIME", ""),
                relay.accepted().stream().map(it -> it.mail().replaceFirst(".*>", "")).toList());
    }

    @Test
    void keepsMailThatNeedsSmtpUtf8IfTheRelayLacksIt() throws IOException {
        relay.reply("EHLO", () -> "250 sink.example.net");
        activate("redirect \"paweł@example.net\";");

        assertEquals(DELIVERED, deliver());

        assertEquals(List.of(), recipients());
        assertKeptWithNotice("does not offer SMTPUTF8");
    }

    @Test
    void storesNothingWhileTheRelayIsAway() throws IOException {
        relay.close();
        activate(COPY);
        assertEquals(DEFERRED, deliver());
        assertEquals(List.of(), inbox());

        relay = new SmtpSink(port);
        assertEquals(DELIVERED, deliver());
        assertEquals(1, inbox().size());
        assertEquals(1, recipients().size());
    }

    @ParameterizedTest
    @ValueSource(strings = {SmtpSink.GREETING, "MAIL", "RCPT", "DATA", SmtpSink.DOT})
    void defersMailIfTheRelayFailsForTheMoment(String step) throws IOException {
        activate(step.equals("DATA") || step.equals(SmtpSink.DOT) ? REDIRECT : COPY);
        for (String reply : List.of("451 4.3.0 Later", SmtpSink.CLOSE)) {
            relay.reply(step, () -> reply);
            assertEquals(DEFERRED, deliver());
        }
        assertEquals(List.of(), inbox());
    }

    @ParameterizedTest
    @ValueSource(strings = {SmtpSink.GREETING, "MAIL", "RCPT", "DATA", SmtpSink.DOT})
    void keepsMailThatTheRelayRefusesForGood(String step) throws IOException {
        relay.reply(step, () -> "554 5.7.1 Relay access denied");
        activate(REDIRECT);

        assertEquals(DELIVERED, deliver());
        assertKeptWithNotice("554 5.7.1 Relay access denied");

        assertEquals(DELIVERED, deliver());
        assertEquals(3, inbox().size(), "no second notice");
    }

    /** Each further attempt of the MTA would store another copy. */
    @Test
    void doesNotDeferMailThatIsStored() throws IOException {
        relay.reply(SmtpSink.DOT, () -> SmtpSink.CLOSE);
        activate(COPY);

        assertEquals(DELIVERED, deliver());
        assertKeptWithNotice("The relay did not confirm the message");
    }

    @Test
    void asksForAllRedirectsBeforeItSendsOne() throws IOException {
        activate("redirect \"a@example.net\"; redirect \"b@example.net\"; " + REDIRECT);
        relay.reply("RCPT TO:<b@", () -> "450 4.2.0 Later");
        assertEquals(DEFERRED, deliver());
        assertEquals(List.of(), recipients());

        relay.reply("RCPT TO:<b@", () -> "550 5.1.1 Unknown");
        assertEquals(DELIVERED, deliver());
        assertEquals(List.of("RCPT TO:<a@example.net>", "RCPT TO:<bob@example.net>"), recipients());
        assertKeptWithNotice("b@example.net: The relay replied: 550 5.1.1 Unknown");
    }

    /** The MTA did not get the reply. */
    @Test
    void redirectsRepeatedMailOnce() throws IOException {
        activate(REDIRECT);
        for (String queueId : List.of("4dZ9", "4dZ9", "5eA0")) {
            assertEquals(DELIVERED, deliver(EVE, "Received: by mx id " + queueId + ";\n"));
        }
        assertEquals(2, recipients().size());
    }

    /** Lets the relay wait before it confirms a message, until the semaphore is released. */
    private Semaphore slowDown() {
        var answers = new Semaphore(0);
        relay.reply(
                SmtpSink.DOT,
                () -> {
                    answers.acquireUninterruptibly();
                    return "250 OK";
                });
        return answers;
    }

    @Test
    void deliversOtherMailWhileRedirectsWaitForTheRelay() throws IOException {
        Semaphore answers = slowDown();
        activate(COPY);
        int count = LmtpLimits.DELIVERIES + 1;
        List<String> many =
                IntStream.range(0, count).mapToObj(i -> "ada+" + i + "@example.org").toList();
        send(mta, EVE, many, "");
        eventually(() -> answers.getQueueLength() == LmtpLimits.RELAY_CONNECTIONS);
        assertEquals(LmtpLimits.RELAY_CONNECTIONS, inbox().size(), "stored before they are sent");

        try (LmtpClient other = newMta()) {
            send(other, EVE, List.of("grace@example.org"), "");
            assertEquals(DELIVERED, other.reply());
        }

        answers.release(count);
        for (int i = 0; i < count; i++) {
            assertEquals(DELIVERED, mta.reply());
        }
        assertEquals(count, recipients().size());
        assertEquals(count, inbox().size());
    }

    @Test
    void doesNotWaitForReplies() throws IOException {
        Semaphore answers = slowDown();
        activate(AWAY);

        assertEquals(DELIVERED, deliver());
        assertEquals(DELIVERED, deliver());
        eventually(answers::hasQueuedThreads);
        assertEquals(DELIVERED, deliver("<zoe@example.com>", ""));

        answers.release(3);
        eventually(() ->
                recipients().contains("RCPT TO:<zoe@example.com>") && recipients().size() > 1);
        assertEquals(2, recipients().size());
    }

    @Test
    void repliesOnceToSimultaneousMessages() throws IOException {
        Semaphore answers = slowDown();
        activate("require \"vacation\"; " + REDIRECT + " vacation \"away\";");
        send(mta, EVE, List.of("ada+1@example.org", "ada+2@example.org"), "");
        eventually(() -> answers.getQueueLength() == 2);
        answers.release(100);
        mta.play("S: 250\nS: 250");

        activate(AWAY);
        deliver("<zoe@example.com>", "");
        String toEve = "RCPT TO:" + EVE;
        eventually(() -> recipients().containsAll(List.of(toEve, "RCPT TO:<zoe@example.com>")));
        assertEquals(1, recipients().stream().filter(toEve::equals).count());
    }

    @Test
    void deliversMailWhoseReplyCannotBeSent() throws IOException {
        relay.close();
        activate(AWAY);
        assertEquals(DELIVERED, deliver());
        assertEquals(1, inbox().size());

        relay = new SmtpSink(port);
        eventually(() -> deliver().equals(DELIVERED) && !recipients().isEmpty());
    }

    @Test
    void reportsRepliesThatTheRelayRefusesForGood() throws IOException {
        relay.reply("RCPT", () -> "554 5.7.1 Relay access denied");
        activate(AWAY);

        assertEquals(DELIVERED, deliver());

        eventually(() -> inbox().size() == 2);
        assertKeptWithNotice("554 5.7.1 Relay access denied");
    }

    /** RFC 5230 §5.8 */
    @Test
    void continuesTheThreadInReplies() throws IOException {
        activate(
                "require \"vacation\"; vacation :from \"\\\"King, Ada\\\" <ada+king@example.org>\" \"away\";");

        deliver("<e..ve@example.com>", "Message-ID: <3@x>\nReferences: <1@x>\n <2@x>\n");

        eventually(() -> !recipients().isEmpty());
        String reply = relay.accepted().getFirst().text();
        List<String> fields =
                List.of(
                        "From: \"King, Ada\" <ada+king@example.org>",
                        "To: \"e..ve\"@example.com",
                        "In-Reply-To: <3@x>",
                        "References: <1@x> <2@x> <3@x>");
        assertTrue(reply.lines().toList().containsAll(fields), reply);
    }

    @Test
    void storesOneNoticeForSimultaneousFailures() throws IOException {
        activate("require \"fileinto\"; fileinto \"Missing\";");
        List<String> many =
                IntStream.range(0, 10).mapToObj(i -> "ada+" + i + "@example.org").toList();

        send(mta, EVE, many, "");

        for (int i = 0; i < many.size(); i++) {
            assertEquals(DELIVERED, mta.reply());
        }
        assertEquals(many.size() + 1, inbox().size());
    }
}
