package io.culver.standalone.account;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.standalone.Commands;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code culver account}: names, states and lists of accounts. */
@Tag("slow")
class AccountCommandTest {
    private static final Pattern SUBCOMMAND = Pattern.compile("^  ([a-z]+) ");

    @TempDir private Path data;

    @Test
    void changesNamesAndStates() throws IOException {
        try (CulverServer server = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "alice@example.org");
            Commands.logIn(server, "alice").close();

            assertEquals(
                    List.of("alias ally@example.org added", "alias smith added"),
                    run("alias", "alice", "ally@example.org", "smith"));
            Commands.logIn(server, "ally").close();
            assertEquals(
                    List.of("alias smith removed"), run("alias", "alice", "smith", "--remove"));
            assertFalse(canLogIn(server, "smith"));

            assertEquals(
                    List.of("account alice renamed to jones@example.org"),
                    run("rename", "alice", "jones@example.org"));
            assertTrue(canLogIn(server, "jones@example.org"));
            assertTrue(canLogIn(server, "ally@example.org"));
            assertFalse(canLogIn(server, "alice@example.org"));

            try (ImapClient session = Commands.logIn(server, "jones")) {
                run("disable", "jones");
                assertTrue(session.read().text().startsWith("* BYE "));
            }
            assertFalse(canLogIn(server, "jones"));
            // Logins are recorded asynchronously.
            eventually(() -> !run("list", "--long").getLast().contains(" - "));
            List<String> listed = run("list", "--long");
            assertEquals(
                    "ACCOUNT            STATE     LAST LOGIN            ALIASES",
                    listed.getFirst());
            assertTrue(
                    listed.getLast()
                            .matches("jones@example.org  disabled  \\S+T\\S+Z  ally@example.org"),
                    listed::getLast);
            run("enable", "jones");
            assertTrue(canLogIn(server, "jones"));

            run("password", "jones", "--none");
            assertFalse(canLogIn(server, "jones"));
        }
    }

    private static boolean canLogIn(CulverServer server, String login) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            return client.login(login, Commands.PASSWORD).isOk();
        }
    }

    @Test
    void setsThePasswordsOfAFile() throws IOException {
        Path file = data.resolve("accounts.csv");
        try (CulverServer server = Commands.serve(data)) {
            Files.writeString(file, "account,hash\nada,*\nbob,*\ncleo,*\n");
            run("add", "--from=" + file);
            Files.writeString(
                    file,
                    """
                    account,password,hash
                    ada,%1$s,
                    nobody,%1$s,
                    bob,,{PLAIN}%1$s
                    cleo,,{OTP}x
                    cleo,,{PLAIN-MD5}3cb4e732631f47e6eb961f34554b7cde
                    """
                            .formatted(Commands.PASSWORD));

            assertEquals(
                    List.of("changed 3 passwords, 2 refused"),
                    Commands.run(1, "account", "password", "--from=" + file, "--data=" + data));
            for (String name : List.of("ada", "bob", "cleo")) {
                assertTrue(canLogIn(server, name), name);
            }
            Commands.run(2, "account", "password", "--from=" + file, "--none", "--data=" + data);
        }
    }

    @Test
    void listsAccounts() throws IOException {
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            AccountId bob = Commands.addAccount(client, "bob@example.org");
            AccountId ada = Commands.addAccount(client, "ada@example.com");
            run("quota", "bob", "--storage=20M");
            run("alias", "bob", "rob@example.org");

            assertEquals(List.of("ada@example.com", "bob@example.org"), run("list"));
            assertEquals(
                    List.of(ada + " ada@example.com", bob + " bob@example.org"),
                    run("list", "--ids"));
            assertEquals(
                    List.of(
                            "ACCOUNT          STATE    STORAGE  LIMIT     MESSAGES  LAST LOGIN  ALIASES",
                            "bob@example.org  enabled  0.0 MiB  20.0 MiB  0         -           rob@example.org"),
                    run("list", "--usage", "--domain=example.org"));

            String start = "{\"account\":\"bob@example.org\",\"id\":\"" + bob;
            String end = "\",\"state\":\"enabled\",\"aliases\":[\"rob@example.org\"]";
            String quota =
                    ",\"storage\":{\"used\":0,\"limit\":20971520},\"messages\":{\"used\":0},"
                            + "\"mailboxes\":{\"used\":6}";
            assertEquals(start + end + "}", run("list", "--json").getLast());
            assertEquals(List.of(start + end + quota + "}"), run("show", "rob", "--json"));
            assertEquals(
                    List.of(
                            "account: bob@example.org",
                            "id: " + bob,
                            "state: enabled",
                            "last login: -",
                            "aliases: rob@example.org",
                            "storage: 0 of 20971520",
                            "message: 0 of unlimited",
                            "mailbox: 6 of unlimited"),
                    run("show", "bob"));
            assertTrue(
                    run("show", "bob", "--units")
                            .contains("storage: 0 of 20971520 (0.0 KiB of 20.0 MiB)"));
            assertEquals(
                    "storage: 0 of 2147483648 (0.0 KiB of 2.0 GiB)",
                    run("quota", "bob", "--storage=2G", "--units").getFirst());
        }
    }

    @Test
    void setsTheRetentionOfOneAccount() throws IOException {
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            Commands.addAccount(client, "bob");
            List<String> standard = List.of("retention: 14d");
            assertEquals(List.of("retention: 30d"), run("retention", "ada", "30d"));
            assertEquals(List.of("retention: 12h"), run("retention", "ada", "12h"));
            assertEquals(List.of("retention: 12h"), run("retention", "ada"));
            assertEquals(standard, run("retention", "bob"));
            assertEquals(standard, run("retention", "ada", "default"));
            Commands.refuses(
                    "The retention can be at most 36500 days",
                    "account",
                    "retention",
                    "--data=" + data,
                    "ada",
                    "36501d");
        }
    }

    private List<String> run(String command, String... arguments) {
        return Commands.run(
                0,
                Stream.concat(Stream.of("account", command, "--data=" + data), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void explainsInvalidLimits() {
        var output = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertEquals(2, Culver.run("account", "quota", "ada", "--storage=1Gig"));
        } finally {
            System.setErr(before);
        }
        String text = output.toString(StandardCharsets.UTF_8);
        assertTrue(text.startsWith("not a limit: 1Gig (give a number, "), text);
    }

    /** The help of a command lists its subcommands, which are checked likewise. */
    @ParameterizedTest
    @ValueSource(strings = {"account", "mailbox", "message", "search", "import", "export", "serve"})
    void explainsEachCommand(String command) {
        List<String> help = Commands.run(0, (command + " --help").split(" ", -1));
        assertTrue(help.getFirst().startsWith("Usage: culver " + command), help::getFirst);
        help.stream()
                .dropWhile(line -> !line.equals("Commands:"))
                .map(SUBCOMMAND::matcher)
                .filter(Matcher::find)
                .forEach(it -> explainsEachCommand(command + " " + it.group(1)));
    }
}
