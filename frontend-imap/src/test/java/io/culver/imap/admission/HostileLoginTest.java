package io.culver.imap.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.LoginName;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.testkit.imap.ImapClient;
import io.grpc.Status;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid credentials. RFC 9051 §6.2, RFC 4616 */
class HostileLoginTest {

    private static final CulverHost HOST = new CulverHost(Optional.empty());
    private static final String FAILED = "NO [AUTHENTICATIONFAILED] Authentication failed";

    private ImapClient client;

    @BeforeAll
    static void makeAccount() {
        HOST.newAccount();
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @BeforeEach
    void connect() {
        client = HOST.connect();
        assertTrue(client.read().startsWith("* OK"));
    }

    @AfterEach
    void assertServesOthers() {
        client.close();
        try (ImapClient other = HOST.connect()) {
            other.read();
            HOST.login(other);
            other.command("SELECT INBOX").orThrow();
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String plain(String user) {
        return base64("\0" + user + "\0" + CulverHost.PASSWORD);
    }

    /** Only canonical base64 is valid. Other clients are not affected. Rule A9. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "****",
                "AGEAYg",
                "AGEA Yg==",
                "AGEA=Yg=",
                "AGEAYh==",
                "=AGEAYg==",
                "AGEAYg==\0",
                "AGEAYg==x",
                "AGEAYg===",
                "\u00C4GEAYg=="
            })
    void acceptsOnlyBase64(String response) {
        try (ImapClient other = HOST.connect()) {
            other.read();
            other.sendLine("o AUTHENTICATE PLAIN");
            assertTrue(other.read().isContinuation());
            client.sendLine("a AUTHENTICATE PLAIN");
            assertTrue(client.read().isContinuation());
            client.sendLine(response);
            String answer = client.read().text();
            assertTrue(answer.contains(" BAD "), answer);
            other.sendLine(plain(HOST.login()));
            String pending = other.read().text();
            assertTrue(pending.startsWith("o OK"), pending);
        }
    }

    /**
     * A long SASL response is accepted, both as the initial response and after a continuation
     * request. Other commands may not be as long.
     */
    @Test
    void limitsTheLengthOfResponses() {
        String line = base64("\0user\0" + "x".repeat(18_000)); // about 24,000 octets
        client.sendLine("a AUTHENTICATE PLAIN " + line);
        assertEquals("a " + FAILED, client.read().text());
        client.sendLine("b AUTHENTICATE PLAIN");
        assertTrue(client.read().isContinuation());
        client.sendLine(line);
        assertEquals("b " + FAILED, client.read().text());
        client.sendLine("c LOGIN " + "x".repeat(8_200));
        assertTrue(client.read().startsWith("* BYE [LIMIT]"), "no other command may be so long");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a AUTHENTICATE PLAIN ", "a AUTHENTICATE PLAIN\r\n"})
    void closesTheConnectionForALongerResponse(String start) {
        client.send((start + "A".repeat(32 * 1024 + 1)).getBytes(UTF_8));
        String answer = client.read().text();
        assertTrue(answer.startsWith("* BYE [LIMIT]") || answer.startsWith("+"), answer);
        assertTrue(answer.startsWith("*") || client.read().startsWith("* BYE [LIMIT]"));
        assertTrue(client.readsEnd());
    }

    static Stream<String> wrongMessages() {
        String user = HOST.login();
        String password = CulverHost.PASSWORD;
        return Stream.of(
                "",
                "\0",
                "\0\0",
                "\0\0\0",
                user + "\0" + password,
                "\0" + user + "\0" + password + "\0",
                "\0" + user + "\0" + password + "\0x",
                "somebody\0" + user + "\0" + password,
                "\0" + user + "\0",
                "\0\0" + password,
                "\0" + user + "\0" + "x".repeat(1_025),
                "\0" + user + "\0" + password + "x".repeat(16_000),
                "\0" + user + "\0" + password + " ",
                "\0" + user + "\0\u00FC\u20AC");
    }

    @ParameterizedTest
    @MethodSource("wrongMessages")
    void acceptsOnlyValidMessages(String message) {
        String response = message.isEmpty() ? "=" : base64(message);
        assertEquals(FAILED, client.command("AUTHENTICATE PLAIN " + response).status());
    }

    /** The authorization id may be the user's own name. */
    @Test
    void acceptsTheUsersOwnAuthorizationId() {
        String message = HOST.login() + "\0" + HOST.login() + "\0" + CulverHost.PASSWORD;
        assertTrue(client.command("AUTHENTICATE PLAIN " + base64(message)).isOk());
    }

    /** No name has a special meaning in any component. */
    static Stream<String> names() {
        String user = HOST.login();
        return Stream.of(
                "a%n%s",
                "a'--",
                "*)(uid=*",
                "a\r\nset x",
                "../../x",
                "a\0b",
                user + "\0",
                user + "\r\n",
                " " + user,
                user + " ",
                user.replace("user", "u\u0455er"), // Cyrillic
                user.replace("example", "\u0435xample"),
                "\u202E" + user,
                "x".repeat(2_000));
    }

    @ParameterizedTest
    @MethodSource("names")
    void takesNamesLiterally(String name) {
        int octets = name.getBytes(UTF_8).length;
        client.sendLine("a LOGIN {" + octets + "+}\r\n" + name + " \"" + CulverHost.PASSWORD + '"');
        String answer = client.read().text();
        boolean isNul = name.indexOf('\0') >= 0; // invalid in literals: RFC 9051 §4.3
        assertTrue(isNul ? answer.startsWith("a BAD") : answer.equals("a " + FAILED), answer);
        if (!name.equals(HOST.login() + "\0")) {
            String sasl = client.command("AUTHENTICATE PLAIN " + plain(name)).status();
            assertEquals(FAILED, sasl);
        }
    }

    /** Names are case-insensitive, but a dotless i is another letter than i. RFC 8265 §3.3 */
    @Test
    void foldsCaseTheSameEverywhere() {
        var login = new LoginName("iris@example.org");
        var _ = HOST.node().addAccount(login);
        String dotless = login.value().replace('i', '\u0131');
        assertEquals(FAILED, client.command("AUTHENTICATE PLAIN " + plain(dotless)).status());
        client.login(login.value().toUpperCase(Locale.ROOT), CulverHost.PASSWORD).orThrow();
    }

    /** Rule A10. */
    @Test
    void doesNotRevealWhatIsWrong() {
        assertEquals(FAILED, client.login(HOST.login(), "wrong").status());
        assertEquals(FAILED, client.login("nobody@example.org", CulverHost.PASSWORD).status());
    }

    /** Logins that fail because the directory is unavailable do not count as failed. Rule A10. */
    @Test
    void countsNoFailuresWhileTheDirectoryIsUnavailable() {
        int delays = HOST.hits("login-delay");
        HOST.node().refuse(DirectoryGrpc.getLogInMethod(), Status.UNAVAILABLE);
        for (int i = 0; i < 2 * FrontendLimits.FAILED_LOGINS; i++) {
            String password = i % 2 == 0 ? CulverHost.PASSWORD : "wrong " + i;
            assertEquals(
                    "NO [UNAVAILABLE] Temporarily unavailable; retry in 10 seconds",
                    client.login(HOST.login(), password).status());
        }
        String initial = "AUTHENTICATE PLAIN " + plain(HOST.login());
        assertEquals(
                "NO [UNAVAILABLE] Temporarily unavailable; retry in 10 seconds",
                client.command(initial).status());
        HOST.node().refuse(DirectoryGrpc.getLogInMethod(), Status.OK);
        assertTrue(client.login(HOST.login(), CulverHost.PASSWORD).isOk());
        assertEquals(delays, HOST.hits("login-delay"));
    }

    @Test
    void logsInOnce() {
        HOST.login(client);
        for (String again :
                List.of("LOGIN x y", "AUTHENTICATE PLAIN", "AUTHENTICATE PLAIN " + plain("x"))) {
            assertTrue(client.command(again).status().startsWith("BAD"));
        }
        client.command("SELECT INBOX").orThrow();
    }

    /** A pipelined APPEND runs as the user of the preceding LOGIN. */
    @ParameterizedTest
    @ValueSource(strings = {"LOGIN %s {13+}\r\ncorrect horse", "AUTHENTICATE PLAIN\r\n%s"})
    void acceptsALargeMessagePipelinedAfterLogin(String login) {
        String user = login.startsWith("LOGIN") ? HOST.login() : plain(HOST.login());
        String line = "a " + login.formatted(user) + "\r\nb APPEND INBOX {20000}\r\n";
        client.send(line.getBytes(UTF_8));
        String answer = client.read().text();
        answer = answer.startsWith("+") ? client.read().text() : answer;
        assertTrue(answer.startsWith("a OK"), answer);
        assertEquals("+ Ready for literal data", client.read().text());
        client.send(new byte[20_000]);
        client.sendLine("");
        assertTrue(client.read().startsWith("b "));
        client.command("NOOP").orThrow();
    }

    @Test
    void keepsTheLimitsBeforeLoginAfterAFailure() {
        String line = "a LOGIN x {5+}\r\nwrong\r\nb APPEND INBOX {20000}\r\n";
        client.send(line.getBytes(UTF_8));
        assertEquals("a " + FAILED, client.read().text());
        assertTrue(client.read().startsWith("b NO [TOOBIG]"));
    }

    @Test
    void closesTheConnectionAfterThreeFailures() {
        int before = HOST.hits("failed-logins");
        for (int i = 0; i < 2; i++) {
            assertEquals(FAILED, client.login(HOST.login(), "wrong").status());
        }
        var last = client.login(HOST.login(), "wrong");
        assertTrue(last.untagged().getFirst().startsWith("* BYE"));
        assertEquals(FAILED, last.status());
        assertTrue(client.readsEnd());
        assertEquals(before + 1, HOST.hits("failed-logins"));
    }
}
