package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.model.SpecialUse;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.mailbox.SetMailboxUse;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.sample.GeneratedMail;
import io.culver.sample.MailGenerator;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.comparison.PipedDovecot;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.transfer.migration.AccountMigration;
import io.culver.transfer.migration.MigrationListener;
import io.culver.transfer.migration.RemoteLogin;
import io.culver.transfer.migration.RemoteServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code culver import --from}: imports the mail of one account into another, and compares both by
 * IMAP.
 */
@Tag("slow")
class RemoteImportTest {
    private static final String PASSWORD = "correct horse";
    private static final LoginName THERE = new LoginName("there");
    private static final LoginName HERE = new LoginName("here");
    private static final List<String> MAILBOXES =
            List.of("INBOX", "Work", "Work/&ANw-bersicht", "Sent", "Old");
    private static final int MESSAGES = 200;
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("dd-MMM-yyyy HH:mm:ss Z", Locale.US);

    private static final Pattern MESSAGE =
            Pattern.compile(
                    "\\* \\d+ FETCH \\(FLAGS \\((.*?)\\) INTERNALDATE \"(.*?)\" BODY\\[] (.*)\\)",
                    Pattern.DOTALL);

    @TempDir private static Path data;

    private static CulverServer server;
    private static InetSocketAddress address;
    private static AdministrationClient administration;

    private ImapClient there;
    private ImapClient here;

    @BeforeAll
    static void serve() throws IOException {
        server = Commands.serve(data);
        address = server.frontend().orElseThrow().address().orElseThrow();
        administration = AdministrationClient.open(data);
    }

    @AfterAll
    static void stopServing() {
        administration.close();
        server.close();
    }

    @BeforeEach
    void start() {
        administration.addAccount(THERE, Secret.of(PASSWORD));
        administration.addAccount(HERE, Secret.of(PASSWORD));
        there = logIn("there");
        here = logIn("here");
        fill(there);
    }

    private static void fill(ImapClient there) {
        there.command("CREATE Work/&ANw-bersicht").orThrow();
        there.command("CREATE Old").orThrow();
        new OperationsClient(administration.channel())
                .run(new SetMailboxUse(THERE, new MailboxName("Old"), SpecialUse.ALL));
        there.command("SUBSCRIBE Work").orThrow();
        there.command("SUBSCRIBE Work/&ANw-bersicht").orThrow();
        var generator = new MailGenerator(new SplittableRandom(17));
        for (int i = 0; i < MESSAGES; i++) {
            GeneratedMail mail = generator.next();
            there.append(
                            "%s (%s) \"%s\""
                                    .formatted(
                                            MAILBOXES.get(i % MAILBOXES.size()),
                                            String.join(" ", flags(mail, i)),
                                            DATE.format(mail.received().toOffsetDateTime())),
                            mail.octets())
                    .orThrow();
        }
    }

    private static List<String> flags(GeneratedMail mail, int number) {
        List<String> flags = new ArrayList<>();
        mail.flags().forEach(it -> flags.add(it.name()));
        if (number % 7 == 0) {
            flags.add("$Forwarded");
        }
        return flags;
    }

    @AfterEach
    void stop() {
        here.close();
        there.close();
        administration.run(new DeleteAccount(THERE, false));
        administration.run(new DeleteAccount(HERE, false));
    }

    private static ImapClient logIn(String name) {
        ImapClient client = ImapClient.connect(address);
        client.read();
        client.login(name, PASSWORD).orThrow();
        return client;
    }

    @Test
    void importsAllMailWithItsMetadata() {
        assertEquals(summary(MESSAGES, 0), run(0));
        assertEquals(view(there), view(here));
        assertEquals(summary(0, MESSAGES), run(0));
        assertEquals(view(there), view(here));
    }

    @Test
    void theNextRunImportsOnlyNewMailAndKeepsChangesMadeHere() {
        run(0);
        here.command("SELECT INBOX").orThrow();
        here.command("STORE 1:3 +FLAGS (\\Deleted)").orThrow();
        here.command("EXPUNGE").orThrow();
        here.command("STORE 1 +FLAGS ($Mine)").orThrow();
        here.command("DELETE Old").orThrow();
        there.command("SELECT INBOX").orThrow();
        there.command("STORE 4 -FLAGS ($Theirs)").orThrow();
        there.command("STORE 4 +FLAGS ($Later)").orThrow();
        there.command("COPY 5 INBOX").orThrow(); // a duplicate is a new message

        assertEquals(summary(1, MESSAGES) + "; changed there since: flags of 1, 0 deleted", run(0));

        List<String> expected = view(there, "INBOX");
        List<String> found = view(here, "INBOX");
        assertEquals(expected.subList(4, expected.size()), found.subList(1, found.size()));
        assertTrue(found.getFirst().contains("$later"), found.getFirst());
        assertTrue(found.getFirst().contains("$mine"), found.getFirst());
        assertEquals(List.of(), view(here, "Old"));
    }

    @Test
    void aFolderWithANewUidValidityIsNotImportedAgain() {
        run(0);
        here.command("SELECT Old").orThrow();
        here.command("STORE 1:3 +FLAGS (\\Deleted)").orThrow();
        here.command("EXPUNGE").orThrow();
        List<String> before = view(here);
        there.command("CREATE Fresh").orThrow();
        there.command("SELECT Old").orThrow();
        there.command("COPY 1:* Fresh").orThrow();
        there.command("CLOSE").orThrow();
        there.command("DELETE Old").orThrow();
        there.command("RENAME Fresh Old").orThrow();

        assertEquals(summary(0, MESSAGES), run(0, address.getPort(), "--follow-deletions"));
        assertEquals(before, view(here));
        assertEquals(summary(0, MESSAGES), run(0));
    }

    @Test
    void followsDeletionsIfRequested() {
        run(0);
        there.command("SELECT INBOX").orThrow();
        there.command("MOVE 2:3 Work").orThrow();
        there.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
        there.command("EXPUNGE").orThrow();
        assertEquals(
                summary(2, MESSAGES - 3) + "; changed there since: flags of 0, 3 deleted",
                run(0, address.getPort(), "--follow-deletions"));
        assertEquals(view(there), view(here));
        assertEquals(summary(0, MESSAGES - 1), run(0, address.getPort(), "--follow-deletions"));
    }

    @Test
    void comparesContentsIfTheRecordsAreLost() throws IOException {
        run(0);
        try (Stream<Path> files = Files.walk(data.resolve("migration"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.delete(file);
            }
        }
        assertEquals(summary(0, MESSAGES), run(0));
        assertEquals(view(there), view(here));
    }

    @Test
    void deletesTheRecordsWithTheAccount() throws IOException {
        run(0);
        Path records =
                data.resolve("migration").resolve(administration.findAccount(HERE).toString());
        assertTrue(Files.exists(records));
        Commands.run(0, "account", "delete", "--data=" + data, HERE.value());
        assertFalse(Files.exists(records));
        administration.run(new UndeleteAccount(HERE));
        assertEquals(summary(0, MESSAGES), run(0));
    }

    @Test
    void theNextRunCompletesAnInterruptedOne() throws IOException {
        long half = octets() / 2;
        try (var line = BreakingProxy.forGoodAfter(address, half)) {
            AccountMigration migration = migration(new ArrayList<>());
            assertThrows(IOException.class, () -> run(migration, line));
            assertTrue(migration.report().imported() > 0, migration.report().toString());
        }
        run(0);
        assertEquals(view(there), view(here));
    }

    @Test
    void reconnectsAfterLostConnections() throws IOException {
        try (var line = BreakingProxy.after(address, octets() / 5)) {
            run(migration(new ArrayList<>()), line);
            assertTrue(line.connections() > 5, line.connections() + " connections");
        }
        assertEquals(view(there), view(here));
    }

    @Test
    void leavesOutMessagesThatEndTheConnection() throws IOException {
        List<String> good = view(there, "Work");
        int bad = 4;
        for (int i = 0; i < bad; i++) {
            byte[] broken =
                    "Subject: bad\r\n\r\nthe broken\r\n".getBytes(StandardCharsets.US_ASCII);
            there.append("Work", broken).orThrow();
        }
        there.append("Work", "Subject: good\r\n\r\n".getBytes(StandardCharsets.US_ASCII)).orThrow();
        List<String> leftOut = new ArrayList<>();
        try (var line = BreakingProxy.afterText(address, "the broken")) {
            run(migration(leftOut), line);
        }
        assertEquals(bad, leftOut.size(), leftOut.toString());
        assertTrue(leftOut.getFirst().startsWith("Work, UID "), leftOut.getFirst());
        List<String> found = view(here, "Work");
        assertEquals(good, found.subList(0, good.size()));
        assertEquals(good.size() + 1, found.size());
    }

    @Test
    void aFailedUserDoesNotStopTheOthers() throws IOException {
        var other = new LoginName("other");
        administration.addAccount(other, Secret.of(PASSWORD));
        Path list = data.resolve("accounts.csv");
        Files.writeString(
                list, "\uFEFFthere;\"wrong; password\";other\r\nthere;" + PASSWORD + ";here\r\n");
        List<String> lines =
                Commands.run(
                        1,
                        "import",
                        "--data=" + data,
                        "--from=imap://127.0.0.1:" + address.getPort(),
                        "--insecure-plaintext",
                        "--accounts=" + list);
        assertEquals(2, lines.size(), lines.toString());
        assertTrue(
                lines.stream()
                        .anyMatch(it -> it.startsWith("here: imported " + MESSAGES + " messages")),
                lines.toString());
        assertTrue(
                lines.stream().anyMatch(it -> it.startsWith("other: NOT COMPLETE: ")),
                lines.toString());
        assertEquals(view(there), view(here));
        administration.run(new DeleteAccount(other, false));
    }

    @Test
    void importsFromDovecot(@TempDir Path directory) throws IOException {
        assumeTrue(PipedDovecot.isInstalled(), "dovecot-imapd is not installed");
        var dovecot = new PipedDovecot(directory);
        try (var port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                ImapClient client = dovecot.open()) {
            dovecot.serve(port);
            client.command("CREATE Sent").orThrow();
            client.command("CREATE Work").orThrow();
            fill(client);
            assertEquals(summary(MESSAGES, 0), run(0, port.getLocalPort()));
            for (String mailbox : MAILBOXES) {
                assertEquals(view(client, mailbox), view(here, mailbox), mailbox);
            }
            assertEquals(summary(0, MESSAGES), run(0, port.getLocalPort()));
        }
    }

    private static AccountMigration migration(List<String> leftOut) {
        AccountId account = administration.findAccount(HERE);
        return new AccountMigration(
                administration,
                account,
                data.resolve("migration").resolve(account.toString()),
                new AccountMigration.Options(MailboxName.INBOX, Set.of(), false),
                new LeftOut(leftOut));
    }

    private record LeftOut(List<String> lines) implements MigrationListener {
        @Override
        public void leftOut(String where, String reason) {
            lines.add(where + ": " + reason);
        }

        @Override
        public void note(String where, String what) {}

        @Override
        public void found(long octets) {}

        @Override
        public void fetched(long octets) {}
    }

    private static void run(AccountMigration migration, BreakingProxy line) throws IOException {
        var server =
                new RemoteServer(
                        "127.0.0.1",
                        line.port(),
                        RemoteServer.Security.NONE,
                        new RemoteServer.Trust.JavaAuthorities());
        migration.run(
                server,
                new RemoteLogin("there", Optional.empty(), Secret.of(PASSWORD)),
                Duration.ZERO);
    }

    /** Runs the import, and returns the line that it prints for the account. */
    private static String run(int exit) {
        return run(exit, address.getPort());
    }

    private static String run(int exit, int port, String... options) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "import",
                                "--data=" + data,
                                "--from=imap://127.0.0.1:" + port,
                                "--insecure-plaintext",
                                "--user=there",
                                "--account=here",
                                "--password=" + PASSWORD));
        arguments.addAll(List.of(options));
        return Commands.run(exit, arguments.toArray(new String[0]))
                .getFirst()
                .replaceAll(" \\(\\d+ octets\\)", "");
    }

    private static String summary(int imported, int known) {
        return "here: imported %s messages, %s were there already, 0 left out"
                .formatted(imported, known);
    }

    private long octets() {
        return MAILBOXES.stream()
                .flatMap(it -> view(there, it).stream())
                .mapToLong(String::length)
                .sum();
    }

    /** All mailboxes and messages, as an IMAP client sees them. */
    private static List<String> view(ImapClient client) {
        List<String> view = new ArrayList<>();
        client.command("LIST \"\" * RETURN (SUBSCRIBED SPECIAL-USE)").orThrow().untagged().stream()
                .map(ResponseLine::text)
                .forEach(view::add);
        MAILBOXES.forEach(it -> view.addAll(view(client, it)));
        return view;
    }

    private static List<String> view(ImapClient client, String mailbox) {
        if (!client.command("EXAMINE " + mailbox).isOk()) {
            return List.of();
        }
        return client.command("FETCH 1:* (FLAGS INTERNALDATE BODY.PEEK[])").untagged().stream()
                .map(it -> new String(it.octets(), StandardCharsets.ISO_8859_1))
                .map(RemoteImportTest::normal)
                .toList();
    }

    /** Normalizes what servers may write differently: case and order of flags, and the day. */
    private static String normal(String response) {
        Matcher parts = MESSAGE.matcher(response);
        assertTrue(parts.matches(), response);
        var flags = new TreeSet<>(List.of(parts.group(1).toLowerCase(Locale.ROOT).split(" ")));
        flags.remove("\\recent");
        flags.remove("");
        return flags + parts.group(2).replaceFirst("^ ", "0") + parts.group(3);
    }
}
