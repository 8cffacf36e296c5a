package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigurationException;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** POP3 in the whole program: its settings, and UIDLs that never change. */
@Tag("slow")
class Pop3ServerTest {
    @TempDir private Path folder;
    private Path data;
    private CulverServer server;

    @BeforeEach
    void start() throws IOException {
        data = folder.resolve("data");
        server = serve(data, "%v.%u");
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
        append(3);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static CulverServer serve(Path directory, String format) throws IOException {
        return Commands.serve(
                directory,
                Map.of(
                        "culver.pop3.enabled",
                        true,
                        "culver.pop3.port",
                        0,
                        "culver.pop3.uidl-format",
                        format));
    }

    private void append(int count) {
        try (ImapClient client = Commands.logIn(server, "ada")) {
            for (int i = 0; i < count; i++) {
                client.append("INBOX", "Subject: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII))
                        .orThrow();
            }
        }
    }

    private Pop3Client logIn(String password) throws IOException {
        return Pop3Client.connect(server.pop3().orElseThrow().address()).logIn("ada", password);
    }

    private List<String> uidls() throws IOException {
        try (Pop3Client client = logIn(Commands.PASSWORD)) {
            return client.lines("UIDL").stream()
                    .map(it -> it.substring(it.indexOf(' ') + 1))
                    .toList();
        }
    }

    private String[] account(String... arguments) {
        return Stream.concat(Stream.of("account", "--data=" + data), Stream.of(arguments))
                .toArray(String[]::new);
    }

    @Test
    void uidlsSurviveResyncRestartAndMove() throws IOException {
        assertEquals(
                List.of("kept UIDLs: 1"),
                Commands.run(0, account("uidls", "ada", "2=UID7-1=#{3}")));
        List<String> first = uidls();
        assertLinesMatch(List.of("\\d+\\.1", "UID7-1=#{3}", "\\d+\\.3"), first);

        Commands.run(0, account("resync", "ada"));
        Commands.run(0, account("resync", "ada"));
        append(1);
        List<String> second = uidls();
        assertEquals(first, second.subList(0, 3));
        assertNotEquals(first.getFirst().replace(".1", ".4"), second.getLast());

        Commands.run(0, account("resync", "ada"));
        server.close();
        server = serve(data, "%v.%u");
        assertEquals(second, uidls());

        CulverServer source = server;
        try (source) {
            server = serve(folder.resolve("other"), "%v.%u");
            Commands.run(0, account("move", "ada", "--to=" + folder.resolve("other")));
        }
        assertEquals(second, uidls());
    }

    /** A program would take the new message for one that it has, and never load it. */
    @Test
    void aUidThatIsGivenAgainAfterARestoreHasAnotherUidl() throws IOException {
        Path file = folder.resolve("ada.culver");
        Commands.run(0, account("pack", "ada", file.toString()));
        append(1);
        List<String> before = uidls();
        server.close();
        data = folder.resolve("restored");
        server = serve(data, "%v.%u");

        Commands.run(0, account("unpack", file.toString()));
        Commands.run(0, account("resync", "ada"));
        append(1);

        assertEquals(before.subList(0, 3), uidls().subList(0, 3));
        assertTrue(uidls().getLast().endsWith(".4"));
        assertNotEquals(before.getLast(), uidls().getLast());
    }

    @Test
    void keepsTheUidlsOfALargeMailbox() throws IOException {
        try (ImapClient client = Commands.logIn(server, "ada")) {
            client.command("SELECT INBOX").orThrow();
            for (int i = 0; i < 12; i++) {
                client.command("COPY 1:* INBOX").orThrow();
            }
        }
        List<String> kept =
                IntStream.rangeClosed(1, 3 << 12)
                        .mapToObj(it -> String.format(Locale.ROOT, "%070d", it))
                        .toList();
        Stream<String> pairs = kept.stream().map(it -> Integer.parseInt(it) + "=" + it);

        Commands.run(
                0, account(Stream.concat(Stream.of("uidls", "ada"), pairs).toArray(String[]::new)));

        assertEquals(kept, uidls());
        assertEquals(kept.size(), Commands.run(0, account("uidls", "ada")).size());
    }

    @Test
    void refusesWrongUidlsAndChangesNothing() {
        Commands.run(0, account("uidls", "ada", "1=a", "2=b"));
        Map.of(
                        "3=a",
                        "UID 1 and UID 3 would have the same UIDL",
                        "9=c",
                        "no message with UID 9",
                        "3=c d",
                        "no space",
                        "3=" + "c".repeat(256),
                        "255 characters",
                        "c",
                        "give UID=UIDL",
                        "4294967296=c",
                        "give UID=UIDL",
                        "2=d",
                        "twice")
                .forEach((pair, reason) ->
                        Commands.refuses(reason, account("uidls", "ada", "2=z", pair)));
        assertEquals(List.of("1=a", "2=b"), Commands.run(0, account("uidls", "ada")));

        Commands.run(0, account("uidls", "ada", "1="));
        assertEquals(List.of("2=b"), Commands.run(0, account("uidls", "ada")));
    }

    @Test
    void aReadOnlyPasswordDeletesNothing() throws IOException {
        String printed =
                String.join(
                        "\n",
                        Commands.run(
                                0,
                                account("app-password", "add", "ada", "archive", "--read-only")));
        Matcher password = Pattern.compile("\\w+(-\\w+){2,}").matcher(printed);
        assertTrue(password.find(), printed);
        try (Pop3Client client = logIn(password.group())) {
            client.play("C: DELE 1\nS: -ERR This login may only read\nC: QUIT\nS: +OK");
        }
        assertEquals(3, uidls().size());
    }

    @Test
    void aSessionThatAnOperatorEndsDeletesNothing() throws IOException {
        try (Pop3Client client = logIn(Commands.PASSWORD)) {
            client.play("C: DELE 1\nS: +OK");
            Commands.run(0, account("disable", "ada"));
            client.play("S: -ERR Account is disabled\nS: (closed)");
        }
        Commands.run(0, account("enable", "ada"));
        assertEquals(3, uidls().size());
    }

    @Test
    void dialoguesHideSecretsAndMail() throws IOException {
        try (ImapClient client = Commands.logIn(server, "ada")) {
            client.append(
                            "INBOX",
                            "+OK private\r\n\r\n.\r\n-ERR private {9}\r\n"
                                    .getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
        }
        Commands.run(0, "dialogue", "--data=" + data, "start", "ada");
        List<String> lines = List.of();
        while (lines.isEmpty()) { // until the front end has the rule
            try (var logged = LoggedDialogues.listen();
                    Pop3Client client = logIn(Commands.PASSWORD)) {
                client.lines("RETR 4");
                client.play(
                        "C: PASS horse\nS: -ERR\nC: horse\nS: -ERR\nC: LIST 4\nS: +OK\nC: QUIT\nS: +OK\nS: (closed)");
                lines =
                        logged.messages().contains("C: RETR 4")
                                ? List.copyOf(logged.messages())
                                : lines;
            }
        }
        assertLinesMatch(
                List.of(
                        ">> login >>",
                        "C: RETR 4",
                        "S: +OK 36 octets",
                        "S| <40 octets hidden>",
                        "C: PASS <hidden>",
                        ">> errors >>",
                        "C: LIST 4",
                        "S: +OK 4 36",
                        ">> the end >>"),
                lines);
        assertFalse(lines.toString().matches(".*(horse|private).*"), lines::toString);
    }

    @Test
    void namesAWrongFormat() {
        var refusal =
                assertThrows(
                        ConfigurationException.class,
                        () -> serve(folder.resolve("other"), "%u.%f"));
        assertTrue(
                String.valueOf(refusal.getMessage())
                        .startsWith("culver.pop3.uidl-format is %u.%f: cannot use '%f'"));
    }
}
