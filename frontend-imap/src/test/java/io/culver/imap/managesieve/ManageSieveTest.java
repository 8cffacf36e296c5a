package io.culver.imap.managesieve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.host.TrustingSocket;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sessions of users who manage their scripts. RFC 5804 */
class ManageSieveTest {
    private static final String GREETING =
            """
            S: "IMPLEMENTATION" "Culver"
            S: "VERSION" "1.0"
            S: "SASL" "
            S: "SIEVE" "copy fileinto"
            S: "NOTIFY" "mailto"
            S: "MAXREDIRECTS" "4"
            S: OK "Culver ready"
            """;

    private static CulverHost host;
    private static InetSocketAddress address;

    /** Scripts end with a semicolon. */
    private record Language() implements ScriptLanguage {
        @Override
        public Optional<String> warning(String script, Predicate<String> maySendAs) {
            return Optional.empty();
        }

        @Override
        public List<String> optionalGlobalScripts(String script) {
            return List.of();
        }

        @Override
        public Optional<String> failureAtDelivery(String script, Map<String, String> own) {
            return Optional.empty();
        }

        @Override
        public Set<String> extensions() {
            return new TreeSet<>(Set.of("copy", "fileinto"));
        }

        @Override
        public Set<String> notifyMethods() {
            return Set.of("mailto");
        }

        @Override
        public int redirects() {
            return 4;
        }

        @Override
        public Optional<String> error(String script) {
            return script.strip().endsWith(";")
                    ? Optional.empty()
                    : Optional.of("line 1: expected \";\"");
        }
    }

    @BeforeAll
    static void start() {
        host = new CulverHost(Optional.empty());
        address = host.serveScripts(new Language());
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @BeforeEach
    void addAccount() {
        host.newAccount();
    }

    private static String credentials(String login, String password) {
        String message = "\0" + login + "\0" + password;
        return Base64.getEncoder().encodeToString(message.getBytes(UTF_8));
    }

    private static LmtpClient logIn() throws IOException {
        var client = new LmtpClient(address);
        client.play(GREETING);
        client.play(
                """
                C: AUTHENTICATE "PLAIN" "%s"
                S: OK "Logged in"
                """
                        .formatted(credentials(host.login(), CulverHost.PASSWORD)));
        return client;
    }

    @Test
    void managesScripts() throws IOException {
        try (LmtpClient client = logIn()) {
            client.play(
                    """
                    C: LISTSCRIPTS
                    S: OK
                    C: HAVESPACE "work" 100
                    S: OK
                    C: HAVESPACE "work" 64513
                    S: NO (QUOTA/MAXSIZE) "
                    C: PUTSCRIPT "work" {14+}
                    C: keep;
                    C: stop;
                    C:
                    S: OK
                    C: PutScript "für mich" "discard;"
                    S: OK
                    C: PUTSCRIPT "work" "keep"
                    S: NO "line 1: expected \\";\\""
                    C: PUTSCRIPT "work" ""
                    S: NO "The script is empty"
                    C: CHECKSCRIPT "keep;"
                    S: OK
                    C: SETACTIVE "work"
                    S: OK
                    C: LISTSCRIPTS
                    S: "f
                    S: "work" ACTIVE
                    S: OK
                    C: GETSCRIPT "work"
                    S: {14}
                    S: keep;
                    S: stop;
                    S:
                    S: OK
                    C: DELETESCRIPT "work"
                    S: NO (ACTIVE) "
                    C: RENAMESCRIPT "work" "für mich"
                    S: NO (ALREADYEXISTS) "
                    C: RENAMESCRIPT "work" "home"
                    S: OK
                    C: SETACTIVE ""
                    S: OK
                    C: DELETESCRIPT "home"
                    S: OK
                    C: GETSCRIPT "home"
                    S: NO (NONEXISTENT) "
                    C: LOGOUT
                    S: OK
                    S: (closed)
                    """);
        }
    }

    /** RFC 5804 §4 allows both forms for both, but programs read only these. */
    @Test
    void sendsNamesQuotedAndScriptsAsLiterals() throws IOException {
        String longest = "\uD83D\uDCEC".repeat(128);
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            send(socket, "");
            send(
                    socket,
                    "AUTHENTICATE \"PLAIN\" \"%s\"\r\n"
                            .formatted(credentials(host.login(), CulverHost.PASSWORD)));
            send(socket, "PUTSCRIPT \"Größe \\\"L\\\"\" {11+}\r\n\"Größe\"\\;\r\n");
            send(socket, "PUTSCRIPT \"" + longest + "\" \"keep;\"\r\n");

            assertEquals(
                    List.of("\"Größe \\\"L\\\"\"", '"' + longest + '"', "OK \"Done\""),
                    send(socket, "LISTSCRIPTS\r\n"));
            assertEquals(
                    List.of("{11}", "\"Größe\"\\;", "OK \"Done\""),
                    send(socket, "GETSCRIPT \"Größe \\\"L\\\"\"\r\n"));
            assertEquals(
                    List.of("{5}", "keep;", "OK \"Done\""),
                    send(socket, "GETSCRIPT \"" + longest + "\"\r\n"));
        }
    }

    @Test
    void offersTheMechanismsOfImap() throws IOException {
        try (ImapClient imap = host.connect();
                var socket = new Socket(address.getAddress(), address.getPort())) {
            Set<String> ofImap =
                    Pattern.compile("AUTH=([\\w-]+)")
                            .matcher(imap.read().text())
                            .results()
                            .map(it -> it.group(1))
                            .collect(Collectors.toSet());
            String offer = send(socket, "").get(2).replace("\"", "");

            assertTrue(ofImap.contains("SCRAM-SHA-256"), ofImap::toString);
            assertEquals(ofImap, Set.of(offer.substring("SASL ".length()).split(" ")));
        }
    }

    @Test
    void acceptsLargeScriptsInLiteralsOnly() throws IOException {
        try (LmtpClient client = logIn()) {
            client.send("PUTSCRIPT \"a\" {64512+}\r\n" + "#".repeat(64_511) + ";\r\n");
            client.play("S: OK");
            client.send("PUTSCRIPT \"a\" {64513+}\r\n" + "#".repeat(64_512) + ";\r\n");
            client.play("S: NO (QUOTA/MAXSIZE)");
            client.send("PUTSCRIPT \"a\" {200000+}\r\n" + "#".repeat(200_000) + "\r\n");
            client.play("S: NO \"Literal too large\"\nC: NOOP \"still here\"");
            client.play("S: OK (TAG \"still here\") \"Done\"");
        }
    }

    @Test
    void logsUsersInAsImapDoes() throws IOException {
        try (var client = new LmtpClient(address)) {
            client.play(GREETING);
            client.play(
                    """
                    C: LISTSCRIPTS
                    S: NO "
                    C: nonsense
                    S: NO "
                    C: AUTHENTICATE "NONE"
                    S: NO "Unsupported authentication mechanism"
                    C: AUTHENTICATE "PLAIN"
                    S: ""
                    C: "*"
                    S: NO "Authentication cancelled"
                    C: AUTHENTICATE "PLAIN"
                    S: ""
                    C: %s
                    S: NO "Authentication cancelled"
                    C: AUTHENTICATE "PLAIN" "%s"
                    S: NO "Authentication failed"
                    C: AUTHENTICATE "LOGIN"
                    S: "VXNlcm5hbWU6"
                    C: "%s"
                    S: "UGFzc3dvcmQ6"
                    C: {%s+}
                    C: %s
                    S: OK "Logged in"
                    C: AUTHENTICATE "PLAIN"
                    S: NO "
                    C: CAPABILITY
                    S: "IMPLEMENTATION" "Culver"
                    S: "VERSION" "1.0"
                    S: "SIEVE" "copy fileinto"
                    S: "NOTIFY" "mailto"
                    S: "MAXREDIRECTS" "4"
                    S: "UNAUTHENTICATE"
                    S: "OWNER" "%s"
                    S: OK
                    C: UNAUTHENTICATE
                    S: OK "Logged out"
                    C: LISTSCRIPTS
                    S: NO "
                    """
                            .formatted(
                                    credentials(host.login(), CulverHost.PASSWORD),
                                    credentials(host.login(), "wrong"),
                                    base64(host.login()),
                                    base64(CulverHost.PASSWORD).length(),
                                    base64(CulverHost.PASSWORD),
                                    host.login()));
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void requiresTlsForPasswords(@TempDir Path folder)
            throws IOException, GeneralSecurityException {
        try (var secure = new CulverHost(Optional.of(ScratchCertificate.in(folder)))) {
            secure.newAccount();
            InetSocketAddress server = secure.serveScripts(new Language());
            try (var plain = new Socket(server.getAddress(), server.getPort())) {
                List<String> before = send(plain, "");
                assertTrue(before.contains("\"STARTTLS\""), before.toString());
                assertTrue(before.contains("\"SASL\" \"\""), before.toString());
                String login =
                        "AUTHENTICATE \"PLAIN\" \""
                                + credentials(secure.login(), CulverHost.PASSWORD)
                                + "\"\r\n";
                assertEquals(
                        List.of("NO (ENCRYPT-NEEDED) \"TLS is required to log in\""),
                        send(plain, login));
                assertTrue(send(plain, "STARTTLS\r\n").getLast().startsWith("OK"));

                try (Socket encrypted = TrustingSocket.over(plain)) {
                    List<String> after = send(encrypted, "");
                    assertFalse(after.contains("\"STARTTLS\""), after.toString());
                    assertTrue(after.toString().contains("PLAIN"), after.toString());
                    assertEquals(List.of("OK \"Logged in\""), send(encrypted, login));
                }
            }
        }
    }

    /** Sends a command, and reads the lines up to its result, octet by octet. */
    private static List<String> send(Socket connection, String command) throws IOException {
        connection.getOutputStream().write(command.getBytes(UTF_8));
        List<String> lines = new ArrayList<>();
        var line = new ByteArrayOutputStream();
        while (lines.isEmpty() || !lines.getLast().matches("(OK|NO|BYE) .*")) {
            int octet = connection.getInputStream().read();
            if (octet < 0) {
                throw new IOException("closed after " + lines);
            }
            if (octet == '\n') {
                lines.add(line.toString(UTF_8).strip());
                line.reset();
            } else {
                line.write(octet);
            }
        }
        return lines;
    }
}
