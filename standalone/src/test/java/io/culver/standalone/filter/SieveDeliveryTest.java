package io.culver.standalone.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A user uploads a script by ManageSieve, and it files the mail that arrives by LMTP. */
@Tag("slow")
class SieveDeliveryTest {
    private static final Map<String, Object> SETTINGS =
            Map.of(
                    "culver.lmtp.enabled",
                    true,
                    "culver.lmtp.port",
                    0,
                    "culver.sieve.enabled",
                    true,
                    "culver.sieve.port",
                    0);

    @TempDir private Path data;
    private CulverServer server;

    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data, SETTINGS);
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void filesMail() throws IOException {
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            imap.command("CREATE Lists").orThrow();
        }
        activate("require \"fileinto\"; fileinto \"Lists\";");
        deliver();
        assertEquals(1, messages("Lists"));
        assertEquals(0, messages("INBOX"));
    }

    /** Many mail programs show only subscribed mailboxes. */
    @Test
    void subscribesToMailboxesThatItCreates() throws IOException {
        activate("require [\"fileinto\", \"mailbox\"]; fileinto :create \"New\";");
        deliver();
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            assertEquals(1, imap.command("LSUB \"\" New").orThrow().untagged().size());
        }
    }

    @Test
    void filesMailByTheNamesThatRoundcubeWrites() throws IOException {
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            imap.command("CREATE Entw&APw-rfe").orThrow();
        }
        activate("require \"fileinto\"; fileinto \"Entw&APw-rfe\";");
        deliver();
        assertEquals(1, messages("Entw&APw-rfe"));
    }

    /** Each of these is valid, but exceeds a limit when it runs. */
    @Test
    void aFolderGetsOneCopyForAllAddressesAndEachIsFiltered() throws IOException {
        Stream.of("one@example.org", "two@example.org")
                .forEach(it -> Commands.output(0, "account", "alias", "ada", it, "--data=" + data));
        activate(
                "require [\"envelope\", \"fileinto\", \"mailbox\"]; keep; if envelope :localpart \"to\" \"two\" { fileinto :create \"Two\"; }");
        byte[] message =
                "Received: by mx id 4F1\r\nSubject: a\r\n\r\n".getBytes(StandardCharsets.UTF_8);
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            assertTrue(mta.deliver("one@example.org", message).startsWith("250"));
            assertTrue(mta.deliver("two@example.org", message).startsWith("250"));
        }
        assertEquals(1, messages("INBOX"));
        assertEquals(1, messages("Two"));
    }

    @Test
    void filesMailIfTheAbsenceNoteAndAScriptBothReply() throws IOException {
        String script =
                "require [\"fileinto\", \"mailbox\", \"vacation\", \"include\"]; include \"culver-absence\"; vacation \"Away\"; fileinto :create \"Bills\";";
        Commands.output(0, "absence", "set", "ada", "on", "--text=Away", "--data=" + data);
        activate(script);
        deliver();
        assertEquals(1, messages("Bills"));
    }

    @Test
    void listensOnTheSocketAlone(@TempDir Path other) throws IOException {
        Path socket = other.resolve("lmtp");
        try (CulverServer closed =
                Commands.serve(
                        other,
                        Map.of(
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.address",
                                "none",
                                "culver.lmtp.socket",
                                socket.toString()))) {
            assertEquals(Optional.empty(), closed.lmtp().orElseThrow().port());
            assertTrue(Files.exists(socket));
        }
    }

    static Stream<Arguments> hostileScripts() {
        String variable = "set \"a\" \"" + "a".repeat(4000) + "\";\n";
        return Stream.of(
                Arguments.of("endless include", "require \"include\"; include \"main\";"),
                Arguments.of(
                        "huge variables",
                        "require [\"variables\", \"fileinto\"];\n"
                                + variable
                                + ("fileinto \"" + "${a}".repeat(100) + "\";\n").repeat(100)),
                Arguments.of(
                        "thousands of actions",
                        "require [\"fileinto\", \"mailbox\"];\n"
                                + IntStream.range(0, 2000)
                                        .mapToObj(i -> "fileinto :create \"" + i + "\";\n")
                                        .collect(Collectors.joining())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("hostileScripts")
    void keepsMailIfTheScriptExceedsALimit(String name, String script) throws IOException {
        activate(script);
        deliver();
        deliver();
        assertEquals(3, messages("INBOX"), "both messages, and one notice");
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            assertEquals(0, imap.command("LIST \"\" 0").orThrow().untagged().size(), name);
        }
    }

    private int messages(String mailbox) throws IOException {
        try (ImapClient imap = Commands.logIn(server, "ada")) {
            String status =
                    imap.command("STATUS " + mailbox + " (MESSAGES)")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text();
            return Integer.parseInt(status.replaceAll(".*MESSAGES (\\d+).*", "$1"));
        }
    }

    /** RFC 5804 §1.3 */
    @Test
    void warnsOfASenderThatIsNotTheUsers() throws IOException {
        Commands.output(0, "account", "alias", "ada", "ada@example.org", "--data=" + data);
        String script = "require \"vacation\"; vacation :from \"%s@example.org\" \"Away\";";
        activate(
                script.formatted("bob"),
                "OK (WARNINGS) \"The user may not send as bob@example.org.");
        activate(script.formatted("ada"), "OK \"Done\"");
    }

    private void activate(String script) throws IOException {
        activate(script, "OK");
    }

    private void activate(String script, String replyToPut) throws IOException {
        String login = "\0ada\0" + Commands.PASSWORD;
        try (var sieve = new LmtpClient(server.scripts().orElseThrow())) {
            while (!sieve.reply().startsWith("OK ")) {}
            sieve.play(
                    """
                    C: AUTHENTICATE "PLAIN" "%s"
                    S: OK
                    """
                            .formatted(Base64.getEncoder().encodeToString(login.getBytes(UTF_8))));
            sieve.send("PUTSCRIPT \"main\" {" + script.length() + "+}\r\n" + script + "\r\n");
            sieve.play("S: " + replyToPut + "\nC: SETACTIVE \"main\"\nS: OK");
        }
    }

    private void deliver() throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    """
                    C: MAIL FROM:<eve@example.com>
                    S: 250
                    C: RCPT TO:<ada@example.org>
                    S: 250
                    C: DATA
                    S: 354
                    C: Subject: news
                    C:
                    C: .
                    S: 250
                    """);
        }
    }
}
