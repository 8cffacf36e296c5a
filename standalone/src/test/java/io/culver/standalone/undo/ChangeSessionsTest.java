package io.culver.standalone.undo;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.culver.model.AccountId;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver account history --sessions} names the session of each change. */
@Tag("slow")
class ChangeSessionsTest {
    private static final String NAME = "\\p{XDigit}{8}";

    @TempDir private static Path folder;

    private static Path data;
    private static CulverServer server;

    @BeforeAll
    static void start() throws IOException {
        data = folder.resolve("data");
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0,
                                "culver.sieve.enabled",
                                true,
                                "culver.sieve.port",
                                0,
                                "culver.login.acting-separator",
                                "*"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static AccountId add(String user) throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            return Commands.addAccount(administration, user);
        }
    }

    /** The changes after those of a new account, without time and mod-sequence. */
    private static List<String> history(Path at, String user) {
        return Commands.run(0, "account", "history", user, "--sessions", "--data=" + at).stream()
                .map(line -> line.split(" ", 3)[2])
                .dropWhile(line -> line.matches("(create|subscribe) .*\\[operator]"))
                .filter(line -> !line.startsWith("reserve"))
                .toList();
    }

    /** The name of the user's only open session. */
    private static String session(String user) {
        eventually(() -> !sessions(user).isEmpty()); // the front end first opens a stream
        return sessions(user).getFirst();
    }

    private static List<String> sessions(String user) {
        return Commands.run(0, "session", "list", user, "--data=" + data).stream()
                .filter(line -> line.contains(" " + user + ": "))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Test
    void namesTheSessionOfEachCommandAlsoAfterAPack() throws IOException {
        add("ada");
        String by;
        String identified;
        try (ImapClient client = Commands.logIn(server, "ada")) {
            client.command("CREATE a").orThrow();
            client.command("ID (\"name\" \"Phone\" \"version\" \"2\")").orThrow();
            client.command("ID (\"name\" \"Other\")").orThrow();
            client.append("INBOX", "Subject: one\r\n\r\nHello.\r\n".getBytes(US_ASCII)).orThrow();
            List.of(
                            "SELECT INBOX",
                            "COPY 1 a",
                            "MOVE 1 a",
                            "SELECT a",
                            "STORE 1 +FLAGS (\\Deleted)",
                            "EXPUNGE",
                            "UNSELECT",
                            "SETMETADATA a (/private/comment \"x\")",
                            "RENAME a b",
                            "SUBSCRIBE b",
                            "DELETE b")
                    .forEach(it -> client.command(it).orThrow());
            by = " [login " + session("ada") + " password 127.0.0.1";
            identified = by + " \"name=Phone, version=2\"]";
        }
        Commands.run(0, "account", "quota", "ada", "--storage=20M", "--data=" + data);
        Commands.run(0, "message", "undelete", "ada", "--into=INBOX", "--data=" + data);

        List<String> lines = history(data, "ada");

        assertLinesMatch(
                List.of(
                        "create \"a\" 0" + by + "]",
                        "append \"INBOX\" 1 1" + identified,
                        "copy \"INBOX -> a\" 1 1" + identified,
                        "move \"INBOX -> a\" 1 1" + identified,
                        "store \"a\" 1 1 +[\\Deleted]" + identified,
                        "expunge \"a\" 1 1" + identified,
                        "metadata \"a\" 0 /private/comment" + identified,
                        "rename \"a -> b\" 0" + identified,
                        "subscribe \"b\" 0" + identified,
                        "delete \"b\" 1" + identified,
                        "quota - 0 [operator]",
                        "append \"INBOX\" 1 2 [operator]"),
                lines);
        Path other = folder.resolve("other");
        String file = folder.resolve("ada.pack").toString();
        try (var _ = Commands.serve(other)) {
            Commands.run(0, "account", "pack", "ada", "--data=" + data, file);
            Commands.run(0, "account", "unpack", "--data=" + other, file);
            assertEquals(
                    Stream.concat(lines.stream(), Stream.of("resync - 0 [operator]")).toList(),
                    history(other, "ada"));
        }
    }

    @Test
    void namesGuestsAndUsersWhoActForOthers() throws IOException {
        add("info");
        AccountId bob = add("bob");
        Commands.run(0, "account", "acts-for-others", "bob", "on", "--data=" + data);
        try (ImapClient acting = Commands.logIn(server, "info*bob");
                ImapClient guest = Commands.logIn(server, "bob")) {
            acting.command("SETACL INBOX bob lrsik").orThrow();
            guest.command("CREATE \"Other Users/info/INBOX/new\"").orThrow();

            assertLinesMatch(
                    List.of(
                            "acl .* \\[login " + NAME + " by-" + bob + " 127.0.0.1]",
                            "create \"INBOX/new\" 0 by bob [login "
                                    + session("bob")
                                    + " password 127.0.0.1]"),
                    history(data, "info"));
        }
    }

    @Test
    void tellsDeliveriesFromFilters() throws IOException {
        add("carol");
        deliver();
        activate(
                "require [\"fileinto\", \"mailbox\", \"duplicate\"];"
                        + " if not duplicate :uniqueid \"x\" { fileinto :create \"New\"; }");
        deliver();

        String filter = " \\[filter " + NAME + "]";
        String upload = "metadata .* \\[login " + NAME + " password 127.0.0.1]";
        assertLinesMatch(
                List.of(
                        "append \"INBOX\" 1 1 \\[delivery " + NAME + "]",
                        upload,
                        upload,
                        "create \"New\" 0" + filter,
                        "subscribe \"New\" 0" + filter,
                        "append \"New\" 1 1" + filter,
                        "metadata .*" + filter),
                history(data, "carol"));
    }

    private static void activate(String script) throws IOException {
        byte[] login = ("\0carol\0" + Commands.PASSWORD).getBytes(US_ASCII);
        try (var sieve = new LmtpClient(server.scripts().orElseThrow())) {
            while (!sieve.reply().startsWith("OK ")) {}
            sieve.play(
                    """
                    C: AUTHENTICATE "PLAIN" "%s"
                    S: OK
                    C: PUTSCRIPT "main" "%s"
                    S: OK
                    C: SETACTIVE "main"
                    S: OK
                    """
                            .formatted(
                                    Base64.getEncoder().encodeToString(login),
                                    script.replace("\"", "\\\"")));
        }
    }

    private static void deliver() throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    """
                    C: MAIL FROM:<eve@example.com>
                    S: 250
                    C: RCPT TO:<carol@example.org>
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
