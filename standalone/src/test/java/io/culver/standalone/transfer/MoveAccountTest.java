package io.culver.standalone.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver account move}, {@code pack} and {@code unpack}. */
@Tag("slow")
class MoveAccountTest {
    private static final int MESSAGES = 40;

    @TempDir private Path folder;

    private Path old;
    private Path next;
    private CulverServer source;
    private CulverServer target;

    @BeforeEach
    void start() throws IOException {
        old = folder.resolve("old");
        next = folder.resolve("new");
        source = Commands.serve(old);
        target = Commands.serve(next);
        try (AdministrationClient administration = AdministrationClient.open(old)) {
            Commands.addAccount(administration, "ada");
        }
        try (ImapClient client = Commands.logIn(source, "ada")) {
            for (int i = 0; i < MESSAGES; i++) {
                append(client, "mail " + i);
            }
            client.append("INBOX", "x".repeat(3_000_000).getBytes(US_ASCII)).orThrow();
        }
    }

    @AfterEach
    void stop() {
        source.close();
        target.close();
    }

    private static void append(ImapClient client, String subject) {
        client.append("INBOX", ("Subject: " + subject + "\r\n\r\nText").getBytes(US_ASCII))
                .orThrow();
    }

    private List<String> move(String... options) {
        List<String> arguments = new ArrayList<>(List.of("account", "move", "--data=" + old));
        arguments.addAll(List.of(options));
        return Commands.run(0, arguments.toArray(String[]::new));
    }

    private static List<String> responses(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .toList();
    }

    private static String uids(ImapClient client) {
        client.command("EXAMINE INBOX").orThrow();
        return responses(client, "UID FETCH 1:* (FLAGS MODSEQ EMAILID RFC822.SIZE)").stream()
                .filter(line -> line.contains(" FETCH "))
                .map(line -> line.replaceAll("\\\\Recent ?", "")) // depends on earlier sessions
                .toList()
                .toString();
    }

    /** RFC 7162 §3.2.5: a client that synchronized with the old server has nothing to load. */
    @Test
    void clientsGoOnWhereTheyWere() {
        String before;
        String validity;
        String changes;
        try (ImapClient client = Commands.logIn(source, "ada")) {
            before = uids(client);
            String status =
                    responses(client, "STATUS INBOX (UIDVALIDITY HIGHESTMODSEQ)").getFirst();
            validity = status.replaceAll(".*UIDVALIDITY (\\d+).*", "$1");
            changes = status.replaceAll(".*HIGHESTMODSEQ (\\d+).*", "$1");
        }
        assertEquals(List.of("account ada moved"), move("ada", "--to=" + next));
        try (ImapClient client = Commands.logIn(target, "ada")) {
            client.command("ENABLE QRESYNC").orThrow();
            List<String> opened =
                    responses(client, "SELECT INBOX (QRESYNC (" + validity + " " + changes + "))");
            assertTrue(
                    opened.stream()
                            .noneMatch(it -> it.contains("FETCH") || it.contains("VANISHED")),
                    opened::toString);
            assertTrue(opened.contains("* 0 RECENT"), opened::toString);
            assertEquals(before, uids(client));
            client.command("SELECT INBOX").orThrow();
            client.command("UID STORE 1 +FLAGS (\\Flagged)").orThrow();
            append(client, "after the move");
        }
        Commands.run(0, "account", "verify", "--content", "--all", "--data=" + next);
    }

    @Test
    void theOldAccountCanOnlyBeReadUntilTheMoveIsCancelled() {
        move("ada", "--to=" + next);
        Commands.refuses(
                "change its password there",
                "account",
                "password",
                "ada",
                "--password=another secret",
                "--data=" + old);
        try (ImapClient client = Commands.logIn(source, "ada")) {
            client.command("SELECT INBOX").orThrow();
            assertEquals(1, responses(client, "FETCH 1 BODY[]").size(), "unread mail, too");
            String refusal = client.command("CREATE other").status();
            assertTrue(refusal.startsWith("NO [UNAVAILABLE]"), refusal);
            move("ada", "--cancel");
            client.sendLine("a NOOP");
            assertTrue(
                    client.read().startsWith("* BYE"), "the other place may have given its UIDs");
        }
        Commands.refuses(
                "at the other service, too",
                "account",
                "move",
                "ada",
                "--data=" + old,
                "--to=" + next);
        try (ImapClient client = Commands.logIn(source, "ada")) {
            client.command("CREATE another").orThrow();
        }
    }

    /** An interrupted command does not know whether it has succeeded. */
    @Test
    void canBeRepeated() {
        move("ada", "--to=" + next);
        assertEquals(List.of("account ada moved"), move("ada", "--to=" + next));
        Commands.run(0, "account", "delete", "ada", "--data=" + old);
        Commands.run(0, "account", "move", "ada", "--data=" + next, "--to=" + old);
        try (ImapClient client = Commands.logIn(source, "ada")) {
            append(client, "back again");
        }
    }

    @Test
    void aTakenNameChangesNothing() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(next)) {
            Commands.addAccount(administration, "ada");
        }
        Commands.refuses(
                "Another account has the name ada",
                "account",
                "move",
                "ada",
                "--data=" + old,
                "--to=" + next);
        try (ImapClient client = Commands.logIn(source, "ada")) {
            append(client, "still here");
        }
    }

    /** The record of what bob may read is not in the log of either account. */
    @Test
    void sharedMailboxesStayShared() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(old)) {
            Commands.addAccount(administration, "bob");
        }
        try (ImapClient client = Commands.logIn(source, "ada")) {
            client.command("SETACL Archive bob lr").orThrow();
        }
        move("--all", "--to=" + next);
        try (ImapClient client = Commands.logIn(target, "bob")) {
            assertTrue(
                    responses(client, "LIST \"\" *").stream()
                            .anyMatch(line -> line.contains("Other Users/ada/Archive")));
        }
    }

    /** In a mailbox where each user has a \Seen of their own. */
    @Test
    void allUsersStillKnowWhatTheyHaveRead() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(old)) {
            Commands.addAccount(administration, "bob");
        }
        try (ImapClient client = Commands.logIn(source, "ada")) {
            client.command("SETACL INBOX bob lrs").orThrow();
        }
        Commands.run(0, "mailbox", "seen", "ada", "INBOX", "--as=own", "--data=" + old);
        String shared = "\"Other Users/ada/INBOX\"";
        try (ImapClient client = Commands.logIn(source, "bob")) {
            client.command("SELECT " + shared).orThrow();
            client.command("STORE 2,5:7 +FLAGS.SILENT (\\Seen)").orThrow();
        }
        move("--all", "--to=" + next);
        try (ImapClient client = Commands.logIn(target, "bob")) {
            client.command("SELECT " + shared).orThrow();
            assertEquals(List.of("* SEARCH 2 5 6 7"), responses(client, "SEARCH SEEN"));
        }
        try (ImapClient client = Commands.logIn(target, "ada")) {
            client.command("SELECT INBOX").orThrow();
            assertEquals(List.of("* SEARCH"), responses(client, "SEARCH SEEN"));
        }
    }

    @Test
    void theRetentionOfTheAccountStays() {
        List<String> month = List.of("retention: 30d");
        assertEquals(month, Commands.run(0, retention(old, "30d")));
        move("ada", "--to=" + next);
        assertEquals(month, Commands.run(0, retention(next)));
    }

    @Test
    void theExpiryOfTheAccountStays() {
        List<String> periods = List.of("trash: 30d", "junk: never");
        assertEquals(
                periods,
                Commands.run(
                        0,
                        "account",
                        "expiry",
                        "--data=" + old,
                        "ada",
                        "--trash=30d",
                        "--junk=never"));
        move("ada", "--to=" + next);
        assertEquals(periods, Commands.run(0, "account", "expiry", "--data=" + next, "ada"));
    }

    private static String[] retention(Path data, String... time) {
        return Stream.concat(
                        Stream.of("account", "retention", "--data=" + data, "ada"), Stream.of(time))
                .toArray(String[]::new);
    }

    /** Every acknowledged message is at the new server, and no refused one. */
    @Test
    void nothingIsLostWhileTheAccountIsUsed() throws InterruptedException {
        var acknowledged = new AtomicInteger(MESSAGES + 1);
        var writer =
                Thread.ofVirtual()
                        .start(() -> {
                            try (ImapClient client = Commands.logIn(source, "ada")) {
                                byte[] mail = "Subject: more\r\n\r\n".getBytes(US_ASCII);
                                while (client.append("INBOX", mail).isOk()) {
                                    acknowledged.incrementAndGet();
                                }
                            }
                        });
        move("ada", "--to=" + next);
        writer.join();
        try (ImapClient client = Commands.logIn(target, "ada")) {
            String status = responses(client, "STATUS INBOX (MESSAGES)").getFirst();
            assertTrue(status.contains("MESSAGES " + acknowledged.get() + ")"), status);
        }
        Commands.run(0, "account", "verify", "--content", "--all", "--data=" + next);
    }

    @Test
    void aFileHasTheWholeAccount() throws IOException {
        Path file = folder.resolve("ada.culver");
        Commands.run(0, "account", "pack", "ada", "--data=" + old, file.toString());
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        Commands.run(0, "account", "unpack", "--data=" + next, file.toString());
        try (ImapClient before = Commands.logIn(source, "ada");
                ImapClient after = Commands.logIn(target, "ada")) {
            assertEquals(uids(before), uids(after));
            append(before, "the account is in use");
        }
        Commands.refuses("here already", "account", "unpack", "--data=" + next, file.toString());
    }

    @Test
    void aDamagedFileAddsNothing() throws IOException {
        Path file = folder.resolve("ada.culver");
        Commands.run(0, "account", "pack", "ada", "--data=" + old, file.toString());
        byte[] octets = Files.readAllBytes(file);
        octets[octets.length - 100] ^= 1;
        Files.write(folder.resolve("damaged"), octets);
        Commands.refuses(
                "is damaged",
                "account",
                "unpack",
                "--data=" + next,
                folder.resolve("damaged").toString());
        try (var cut = Files.newByteChannel(file, java.nio.file.StandardOpenOption.WRITE)) {
            cut.truncate(octets.length - 5L);
        }
        Commands.refuses("is incomplete", "account", "unpack", "--data=" + next, file.toString());
        assertFalse(
                Commands.run(0, "account", "list", "--data=" + next).contains("ada"),
                "the account is not there");
    }
}
