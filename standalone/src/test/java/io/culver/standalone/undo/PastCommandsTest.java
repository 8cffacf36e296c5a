package io.culver.standalone.undo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code culver account history}, {@code account restore} and {@code message undelete}. An IMAP
 * client checks their effects.
 */
@Tag("slow")
class PastCommandsTest {
    private static final Pattern UID = Pattern.compile("UID (\\d+)");
    private static final Pattern EMAIL_ID = Pattern.compile("EMAILID \\((\\w+)\\)");

    @TempDir private Path data;

    private CulverServer server;
    private ImapClient client;

    /** Makes a mailbox of four messages, and expunges the first. */
    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data);
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
        client = Commands.logIn(server, "ada");
        client.command("SELECT INBOX").orThrow();
        for (String name : List.of("one", "two", "three", "four")) {
            String message = "Subject: " + name + "\r\n\r\nHello.\r\n";
            client.append("INBOX", message.getBytes(StandardCharsets.US_ASCII)).orThrow();
        }
        expunge(1);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private void expunge(int uid) {
        client.command("UID STORE " + uid + " +FLAGS.SILENT (\\Deleted)").orThrow();
        client.command("UID EXPUNGE " + uid).orThrow();
    }

    /** UID, flags and EMAILID of all messages. Omits \Recent, which changes with each SELECT. */
    private List<String> view(String mailbox) {
        client.command("SELECT " + mailbox).orThrow();
        return client.command("UID FETCH 1:* (FLAGS EMAILID)").orThrow().untagged().stream()
                .map(ResponseLine::text)
                .map(line -> line.replace("\\Recent", ""))
                .toList();
    }

    private int mailboxes() {
        return client.command("LIST \"\" *").orThrow().untagged().size();
    }

    private static List<String> all(Pattern item, List<String> view) {
        return view.stream()
                .flatMap(line -> item.matcher(line).results())
                .map(it -> it.group(1))
                .toList();
    }

    private String[] command(String noun, String verb, String... rest) {
        return Stream.concat(Stream.of(noun, verb, "--data=" + data), Stream.of(rest))
                .toArray(String[]::new);
    }

    private List<String> run(String noun, String verb, String... rest) {
        return Commands.run(0, command(noun, verb, rest));
    }

    private void refuses(String text, String noun, String verb, String... rest) {
        Commands.refuses(text, command(noun, verb, rest));
    }

    /** The time of the last change, as {@code account history} prints it. */
    private String lastChange() {
        String line = run("account", "history", "ada").getLast();
        return line.substring(0, line.indexOf(' '));
    }

    @Test
    void historyShowsTheChangesOfAMailbox() {
        String time = lastChange();
        client.command("CREATE other").orThrow();

        List<String> lines = run("account", "history", "ada", "--mailbox=INBOX", "--since=" + time);

        assertTrue(lines.stream().noneMatch(it -> it.contains("append")), lines::toString);
        assertTrue(
                lines.getLast().matches(Pattern.quote(time) + " \\d+ expunge \"INBOX\" 1 1"),
                lines::toString);
    }

    @Test
    void restoredMailHasNewUidsAndOnlyLostMailItsEmailId() {
        List<String> before = view("INBOX");
        String time = lastChange();
        expunge(3);
        List<String> after = view("INBOX");
        String[] options = {"ada", "--at=" + time, "--mailbox=INBOX", "--into=Restored"};

        assertEquals(List.of("Restored/INBOX: 3 messages"), run("account", "restore", options));

        List<String> restored = view("Restored/INBOX");
        assertEquals(List.of("2", "3", "4"), all(UID, before));
        assertEquals(List.of("1", "2", "3"), all(UID, restored));
        assertEquals(
                List.of(all(EMAIL_ID, before).get(1)),
                all(EMAIL_ID, restored).stream().filter(all(EMAIL_ID, before)::contains).toList());
        assertEquals(after, view("INBOX"));

        client.command("UID STORE 1 +FLAGS (\\Flagged)").orThrow();
        restored = view("Restored/INBOX");
        refuses("Mailbox Restored/INBOX already exists", "account", "restore", options);
        assertEquals(restored, view("Restored/INBOX"));
    }

    @Test
    void undeletedMessagesAreAppendedOnce() {
        List<String> before = view("INBOX");
        String time = lastChange();
        expunge(3);
        List<String> after = view("INBOX");
        List<String> one = List.of("1 messages restored to INBOX");
        String[] options = {"ada", "--mailbox=INBOX", "--into=INBOX"};

        assertEquals(one, run("message", "undelete", "ada", "--since=" + time, "--into=INBOX"));
        List<String> now = view("INBOX");
        assertEquals(after, now.subList(0, 2));
        assertEquals(List.of("2", "4", "5"), all(UID, now));
        assertEquals(Set.copyOf(all(EMAIL_ID, before)), Set.copyOf(all(EMAIL_ID, now)));

        assertEquals(one, run("message", "undelete", options)); // the first message
        now = view("INBOX");
        assertEquals(List.of("2", "4", "5", "6"), all(UID, now));
        assertEquals(List.of("0 messages restored to INBOX"), run("message", "undelete", options));
        assertEquals(now, view("INBOX"));
    }

    @Test
    void refusesWhatCannotBeRestored() {
        List<String> before = view("INBOX");
        int mailboxes = mailboxes();
        String time = lastChange();

        refuses("in the future", "account", "restore", "ada", "--at=2999-01-01", "--into=New");
        refuses(
                "not retained that long",
                "account",
                "restore",
                "ada",
                "--at=2001-01-01",
                "--into=New");
        refuses("not a time: noon", "account", "restore", "ada", "--at=noon", "--into=New");
        refuses(
                "no such mailbox at that time",
                "account",
                "restore",
                "ada",
                "--at=" + time,
                "--mailbox=other",
                "--into=New");
        refuses("No such account", "account", "restore", "bob", "--at=" + time, "--into=New");
        refuses("No such account", "account", "history", "bob");
        refuses("not retained that long", "account", "history", "ada", "--since=2001-01-01");
        refuses("No such account", "message", "undelete", "bob", "--into=New");
        refuses("in the future", "message", "undelete", "ada", "--since=2999-01-01", "--into=New");
        refuses("not an EMAILID: 0", "message", "undelete", "ada", "--email-id=0", "--into=New");

        assertEquals(before, view("INBOX"));
        assertEquals(mailboxes, mailboxes());
    }
}
