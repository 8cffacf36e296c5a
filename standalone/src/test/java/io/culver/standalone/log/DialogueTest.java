package io.culver.standalone.log;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.culver.proto.log.ChangeLine;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.LoggedDialogues;
import io.culver.standalone.server.LoggedLines;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What a support desk can follow: the dialogues of clients, and notifications. */
@Tag("slow")
class DialogueTest {
    private static final String HERE = "--address=127.0.0.1";
    private static final String LOGIN = "a LOGIN ada \"correct horse\"\n";
    private static final String PLAIN = base64("\0ada\0correct horse");

    /** Whatever has the word {@code private} is text of mail or scripts. */
    private static final String MAIL =
            """
            From: private <private@private.example>\r
            Subject: private ä\r
            Content-Type: text/plain; name="private \\"private"\r
            \r
            private {3}\r
            * OK private\r
            """;

    @TempDir private static Path data;
    private static CulverServer server;
    private static String bob = "";

    private final LoggedDialogues logged = LoggedDialogues.listen();
    private final List<String> started = new ArrayList<>();

    @BeforeAll
    static void serve() throws IOException {
        var certificate = SelfSignedCertificate.in(data, Instant.now());
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.imap.certificate",
                                certificate.certificate().toString(),
                                "culver.imap.key",
                                certificate.key().toString(),
                                "culver.imap.tls-port",
                                0,
                                "culver.limits.trusted-networks",
                                "127.0.0.1",
                                "culver.login.mechanisms",
                                "PLAIN,LOGIN,SCRAM-SHA-256",
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0,
                                "culver.sieve.enabled",
                                true,
                                "culver.sieve.port",
                                0));
        try (AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            bob = Commands.addAccount(client, "bob").toString();
        }
        run("start", HERE);
        eventually(() -> isLogged(imap(), "a LOGOUT\n") && isLogged(lmtp(), "QUIT\n"));
        run("stop", HERE);
    }

    /** Front ends get rules once their streams are open. */
    private static boolean isLogged(InetSocketAddress address, String lines) throws IOException {
        try (var logged = LoggedDialogues.listen()) {
            send(address, lines);
            return !logged.messages().isEmpty();
        }
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @AfterEach
    void stop() {
        started.forEach(it -> run("stop", it));
        logged.close();
    }

    private static List<String> run(String... arguments) {
        Stream<String> all =
                Stream.concat(Stream.of("dialogue", "--data=" + data), Stream.of(arguments));
        return Commands.run(0, all.toArray(String[]::new));
    }

    private void start(String target, String... options) {
        started.add(target);
        run(Stream.concat(Stream.of("start", target), Stream.of(options)).toArray(String[]::new));
    }

    private static InetSocketAddress imap() {
        return server.frontend().orElseThrow().address().orElseThrow();
    }

    private static InetSocketAddress lmtp() {
        return server.lmtp().orElseThrow().address();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String literal(String text) {
        return "{" + text.getBytes(UTF_8).length + "+}\n" + text;
    }

    /** Sends the lines at once, and reads until the server has closed the connection. */
    private static void send(InetSocketAddress address, String lines) throws IOException {
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            socket.setSoTimeout((int) ImapClient.TIMEOUT.toMillis());
            socket.getOutputStream().write(lines.replaceAll("\r?\n", "\r\n").getBytes(UTF_8));
            socket.shutdownOutput();
            var _ = socket.getInputStream().readAllBytes();
        }
    }

    private void assertLogged(String lines) {
        assertLinesMatch(
                lines.lines().toList(),
                logged.messages(),
                () -> String.join("\n", logged.messages()));
    }

    private void assertWithout(String... words) {
        String all = String.join("\n", logged.messages());
        assertTrue(all.contains("C: "), all);
        Stream.of(words).forEach(word -> assertFalse(all.contains(word), word + " in\n" + all));
    }

    @Test
    void logsTheConnectionsOfOneAccountFromTheirGreeting() throws IOException {
        start("ada");
        send(imap(), "x LOGIN bob \"correct horse\"\ny NOOP\n");
        send(
                imap(),
                "i ID (\"name\" \"Mutt\" \"environment\" \"horse\")\n"
                        + LOGIN
                        + "b CREATE Letters\nc APPEND Letters (\\Seen) "
                        + literal(MAIL)
                        + "\nd STATUS {7+}\nLetters (MESSAGES)\ne FETCH 1 FLAGS\nz LOGOUT\n");
        assertLogged(
                """
                -- IMAP from 127.0.0.1, logged for ada
                S: \\* OK .* Culver ready
                C: i ID ("name" "Mutt" "environment" <hidden>)
                S: * ID ("name" "Culver")
                S: i OK ID completed
                C: a LOGIN <hidden>
                S: a OK .* Logged in
                C: b CREATE Letters
                S: b OK .*
                C: c APPEND Letters (\\Seen) {143+}
                C| <143 octets hidden>
                S: c OK .*
                C: d STATUS {7}
                C| Letters
                C:  (MESSAGES)
                S: * STATUS Letters (MESSAGES 1)
                S: d OK STATUS completed
                C: e FETCH <hidden>
                S: e BAD Command is not valid in this state
                C: z LOGOUT
                S: * BYE Logging out
                S: z OK LOGOUT completed
                -- Connection ends
                """);
        String last = logged.written().getLast();
        assertTrue(
                last.matches("\\S+Z INFO  dialogue session=\"[0-9a-f]{8}\" -- Connection ends\\R"),
                last);
    }

    @Test
    void reachesOpenConnectionsInsideTlsAndCompression() {
        try (ImapClient client = ImapClient.connect(imap())) {
            client.read();
            client.startTlsTrustingAll();
            client.login("ada", Commands.PASSWORD).orThrow();
            client.compress();
            start("ada");
            client.append("Drafts", MAIL.getBytes(UTF_8)).orThrow();
            client.command("UNAUTHENTICATE").orThrow();
            client.endCompression();
            client.login("ada", Commands.PASSWORD).orThrow();
            run("stop", "ada");
            client.command("LOGOUT").orThrow();
        }
        assertLogged(
                """
                -- IMAP from 127.0.0.1, logged for ada
                C: t4 APPEND Drafts {143}
                S: + Ready for literal data
                C| <143 octets hidden>
                S: t4 OK .*
                C: t5 UNAUTHENTICATE
                S: t5 OK .*
                -- Logging ends
                -- IMAP from 127.0.0.1, logged for ada
                C: t6 LOGIN <hidden>
                S: t6 OK .*
                """);
    }

    /** {@code PLAIN64} stands for the user and the password in base64. */
    @Test
    void neverLogsSecretsOfImap() throws IOException {
        List<String> attempts =
                List.of(
                        "a LOGIN ada horse",
                        "a login {3+}\nada {13+}\ncorrect horse",
                        "a LOGIN ada {5}\nhorse",
                        "a LOGIN ada {99999999}\nhorse",
                        "a LOGIN ada \"horse",
                        "a LOGIN ada\nhorse",
                        "a LOGN ada horse",
                        "a UID LOGIN ada horse",
                        "LOGIN ada horse",
                        "horse horse",
                        "a LOGIN ada horse\0",
                        "a NOOP\rb LOGIN ada horse",
                        "a NOOP b LOGIN ada horse",
                        "a SELECT horse",
                        "a ID horse",
                        "a ID (\"password\" {5+}\nhorse)",
                        "a AUTHENTICATE PLAIN PLAIN64",
                        "a AUTHENTICATE PLAIN64",
                        "a AUTHENTICATE horse",
                        "a AUTHENTICATE PLAIN\nPLAIN64",
                        "a AUTHENTICATE PLAN\nPLAIN64",
                        "a AUTHENTICATE PLAIN {24+}\nPLAIN64",
                        "a AUTHENTICATE LOGIN\nYWRh\nhorse",
                        "a AUTHENTICATE SCRAM-SHA-256 biwsbj1hZGEscj1ob3JzZQ==\nhorse",
                        LOGIN + "b LOGIN ada horse\nc AUTHENTICATE PLAIN\nPLAIN64\nd IDLE\nhorse",
                        LOGIN + "b ID (\"password\" \"horse\")\nc SELECT INBOX horse");
        start(HERE, "--texts");
        for (String lines : attempts) {
            logged.clear();
            send(imap(), lines.replace("PLAIN64", PLAIN) + "\n");
            assertWithout("horse", PLAIN, "biws", "cj1", "{5", "{13");
        }
    }

    @Test
    void neverLogsSecretsOfManageSieve() throws IOException {
        List<String> attempts =
                List.of(
                        "AUTHENTICATE \"PLAIN\" \"PLAIN64\"",
                        "AUTHENTICATE \"PLAIN\" {24+}\nPLAIN64",
                        "AUTHENTICATE \"PLAIN\"\n{24+}\nPLAIN64",
                        "AUTHENTICATE \"PLAN\"\n\"PLAIN64\"",
                        "AUTHENTICAT \"PLAIN\" \"PLAIN64\"",
                        "AUTHENTICATE \"SCRAM-SHA-256\" \"biwsbj1hZGEscj1ob3JzZQ==\"\n\"horse\"",
                        "NOOP \"horse\"\nhorse");
        start(HERE, "--texts");
        for (String lines : attempts) {
            logged.clear();
            send(server.scripts().orElseThrow(), lines.replace("PLAIN64", PLAIN) + "\n");
            assertWithout("horse", PLAIN, "biws", "cj1");
        }
    }

    @Test
    void logsTextsOfImapOnlyIfAsked() throws IOException {
        String lines =
                LOGIN
                        + ("b APPEND Sent " + literal(MAIL) + " " + literal(MAIL) + "\n")
                        + ("c APPEND Sent CATENATE (TEXT " + literal(MAIL) + ")\n")
                        + ("d APPEND Missing " + literal(MAIL) + "\n")
                        + """
                        e SELECT Sent
                        f FETCH 1 (INTERNALDATE ENVELOPE BODYSTRUCTURE PREVIEW BODY[] BINARY[1] UID)
                        g SEARCH OR BODY private HEADER Subject {7+}
                        private SEEN
                        h SETMETADATA Sent (/shared/comment "private")
                        i GETMETADATA Sent /shared/comment
                        j IDLE
                        DONE
                        """;
        start("ada");
        send(imap(), lines);
        assertWithout("private");
        assertLogged(
                """
                >> up to FETCH >>
                S: \\* 1 FETCH \\(.*INTERNALDATE "[^"]+" ENVELOPE \\(NIL .*
                >> its literals >>
                C: g SEARCH OR BODY <hidden> HEADER Subject {7}
                >> annotations >>
                C: j IDLE
                S: \\+ [Ii]dling
                C: DONE
                >> the end >>
                """);
        logged.clear();
        start("ada", "--texts");
        send(imap(), lines);
        assertLogged(
                """
                >> up to APPEND >>
                C| Subject: private ä
                >> up to FETCH >>
                S| * OK private
                >> up to SEARCH >>
                C: g SEARCH OR BODY private HEADER Subject {7}
                >> the end >>
                """);
    }

    @Test
    void logsScriptsOnlyIfAsked() throws IOException {
        String lines =
                ("AUTHENTICATE \"PLAIN\" \"" + PLAIN + "\"\n")
                        + ("PUTSCRIPT \"main\" " + literal("keep; # private") + "\n")
                        + "CHECKSCRIPT \"private;\"\nGETSCRIPT \"main\"\nLISTSCRIPTS\nLOGOUT\n";
        start("ada");
        send(server.scripts().orElseThrow(), lines);
        assertLogged(
                """
                -- ManageSieve from 127.0.0.1, logged for ada
                S: "IMPLEMENTATION" "Culver"
                >> capabilities >>
                C: AUTHENTICATE PLAIN <hidden>
                >> capabilities >>
                C: PUTSCRIPT "main" {15}
                C| <15 octets hidden>
                S: OK "Done"
                C: CHECKSCRIPT <hidden>
                S: NO <hidden>
                C: GETSCRIPT "main"
                S: {15}
                S| <15 octets hidden>
                S: OK "Done"
                C: LISTSCRIPTS
                S: "main"
                >> the end >>
                """);
        start("ada", "--texts");
        send(server.scripts().orElseThrow(), lines);
        assertTrue(
                logged.messages().containsAll(List.of("C| keep; # private", "S| keep; # private")));
    }

    @Test
    void logsTheDeliveriesToOneAccount() throws IOException {
        String other = "MAIL FROM:<other@example.com>\nRCPT TO:<bob>\nDATA\nprivate\n.\n";
        String lines =
                "LHLO mx\n"
                        + other
                        + "MAIL FROM:<eve@example.com> SIZE=9\nRCPT TO:<ada>\nDATA\nprivate\n.\n"
                        + other
                        + "MAIL FROM:<>\nRCPT TO:<ada>\nBDAT 9 LAST\nprivate\n";
        start("ada");
        send(lmtp(), lines);
        assertLogged(
                """
                -- LMTP from 127.0.0.1, logged for ada
                C: MAIL FROM:<eve@example.com> SIZE=9
                S: 250 2.1.0 OK
                C: RCPT TO:<ada>
                S: 250 2.1.5 OK
                C: DATA
                S: 354 .*
                C| <9 octets hidden>
                S: 250 .*
                -- Logging ends
                -- LMTP from 127.0.0.1, logged for ada
                C: MAIL FROM:<>
                S: 250 2.1.0 OK
                C: RCPT TO:<ada>
                S: 250 2.1.5 OK
                C: BDAT 9 LAST
                C| <9 octets hidden>
                S: 250 .*
                -- Connection ends
                """);
        start("ada", "--texts");
        send(lmtp(), lines);
        assertEquals(2, logged.messages().stream().filter("C| private"::equals).count());
    }

    @Test
    void neverLogsSecretsOfLmtp() throws IOException {
        start(HERE, "--texts");
        send(
                lmtp(),
                """
                LHLO mx
                AUTH PLAIN horse
                horse
                XCLIENT ADDR=192.0.2.1 PASSWORD=horse
                NOOP horse
                MAIL FROM:<> AUTH=horse
                """);
        assertWithout("horse");
        assertTrue(logged.messages().contains("C: XCLIENT ADDR=192.0.2.1 <hidden>"));
    }

    @Test
    void listsAuditsAndChecksItsCommands() throws InterruptedException {
        var lines = new LoggedLines("TEXT");
        lines.listen();
        try {
            start("ada", "--texts", "--minutes=5");
            start("--address=192.0.2.0/24");
            lines.await("event.action=\"start-dialogue-with-texts\"", "user.target.name=\"ada");
            lines.await("event.action=\"start-dialogue\"", "user.target.name=\"192.0.2.0/24\"");
        } finally {
            lines.leave();
        }
        assertLinesMatch(
                List.of("192.0.2.0/24: until \\S+Z", "ada: until \\S+Z, with texts"), run("list"));
        assertEquals(List.of("dialogue of ada is no longer logged"), run("stop", "ada"));
        assertEquals(List.of("dialogue of ada was not logged"), run("stop", "ada"));
        String at = "--data=" + data;
        Commands.refuses("No such account", "dialogue", "start", "eve", at);
        Commands.refuses("either", "dialogue", "start", at);
        Commands.refuses("either", "dialogue", "stop", "ada", HERE, at);
        Commands.refuses("1 to 1440", "dialogue", "start", "ada", "--minutes=1441", at);
        Commands.refuses("not a network", "dialogue", "start", "--address=ada", at);
    }

    @Test
    void logsEachStepOfANotification() throws InterruptedException, IOException {
        var notifications = (Logger) LoggerFactory.getLogger(ChangeLine.LOGGER);
        var lines = new LoggedLines("TEXT");
        String account = "account=\"" + bob + "\"";
        lines.listen();
        notifications.setLevel(Level.DEBUG);
        try (ImapClient client = Commands.logIn(server, "bob");
                var mta = new LmtpClient(lmtp())) {
            client.command("SELECT INBOX (CONDSTORE)").orThrow();
            client.idle();
            lines.await("Front end watches the account", account);
            mta.greet();
            mta.deliver("bob", MAIL.getBytes(UTF_8));
            for (String step :
                    List.of(
                            "Session watches the account",
                            "Account changed",
                            "Change sent to a front end",
                            "Change received from a node",
                            "Change sent to a session",
                            "Change received by the session",
                            "Client is up to date")) {
                lines.await("DEBUG notification " + step, account, "change=\"");
            }
        } finally {
            notifications.setLevel(null);
            lines.leave();
        }
    }
}
