package io.culver.standalone.undo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.feature.past.HistoryChange;
import io.culver.node.feature.past.ShowHistory;
import io.culver.node.frame.api.Pages;
import io.culver.proto.mailbox.v1.AccountMovesGrpc;
import io.culver.proto.mailbox.v1.HoldAccountRequest;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.Moment;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.RunningIdle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that find and bring back mail. IMAP clients make the changes, and check them. */
@Tag("slow")
class UndoCommandsTest {
    private static final String BY_PHONE =
            " \\[login \\p{XDigit}{8} password 127.0.0.1 \"name=Phone\"]";
    private static final String TIME = "\\S+Z";

    @TempDir private static Path data;
    private static CulverServer server;
    private static AdministrationClient administration;

    @BeforeAll
    static void start() throws IOException {
        server = Commands.serve(data);
        administration = AdministrationClient.open(data);
    }

    @AfterAll
    static void stop() {
        administration.close();
        server.close();
    }

    private static String[] words(String command) {
        return Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--data=" + data))
                .toArray(String[]::new);
    }

    private static List<String> run(String command) {
        return Commands.run(0, words(command));
    }

    private static ImapClient device(String user, String program) {
        ImapClient client = Commands.logIn(server, user);
        send(client, "ID (\"name\" \"" + program + "\")");
        return client;
    }

    private static void send(ImapClient client, String... commands) {
        Stream.of(commands).forEach(it -> client.command(it).orThrow());
    }

    /** Adds an account, whose mailbox Invoices has messages with the subjects 1, 2 and so on. */
    private static ImapClient laptopOf(String user, int messages) {
        Commands.addAccount(administration, user);
        ImapClient client = device(user, "Laptop");
        send(client, "CREATE Invoices");
        for (int from = 1; from <= messages; from += 500) {
            var append = new StringBuilder("APPEND Invoices");
            for (int i = from; i < from + 500 && i <= messages; i++) {
                String mail =
                        "From: =?utf-8?q?J=C3=B6rg?= <j@example.com>\r\nMessage-ID: <%s@a>\r\nSubject: bill %s\r\n\r\n"
                                .formatted(i, i);
                append.append(" (\\Flagged) {").append(mail.length()).append("+}\r\n").append(mail);
            }
            send(client, append.toString());
        }
        return client;
    }

    /** The flags and EMAILID of each message. */
    private static Set<String> view(ImapClient client, String mailbox) {
        send(client, "EXAMINE " + mailbox);
        return client.command("UID FETCH 1:* (FLAGS EMAILID)").orThrow().untagged().stream()
                .map(it -> it.text().replaceAll(".*FETCH|UID \\d+| ?\\\\Recent", ""))
                .collect(Collectors.toSet());
    }

    @Test
    void undoBringsBackThreeThousandAndLeavesTheTenThatAnotherDeviceFiled() {
        try (ImapClient laptop = laptopOf("ada", 3010);
                ImapClient phone = device("ada", "Phone")) {
            Set<String> before = view(laptop, "Invoices");
            String since = Moment.between().toString();
            send(phone, "SELECT Invoices", "STORE 1:* +FLAGS.SILENT (\\Seen)", "MOVE 1:* Trash");
            send(laptop, "CREATE Filed", "SELECT Trash", "MOVE 101:110 Filed");
            send(phone, "SELECT Trash", "STORE 1:* +FLAGS.SILENT (\\Deleted)", "EXPUNGE");
            send(laptop, "SELECT Invoices");
            List<String> activity = run("account activity ada");
            assertLinesMatch(
                    List.of(
                            TIME + " to " + TIME + BY_PHONE,
                            "  messages: 0 appended, 0 copied, 3010 moved, 6010 flagged, 3000 expunged; mailboxes: 0 renamed or deleted",
                            ">> sessions, and the laptop >>"),
                    activity);
            String undo =
                    "account undo ada --since="
                            + since
                            + " --session="
                            + activity.get(2).replace("  sessions: ", "");
            List<String> plan =
                    List.of(
                            "Filed: 10 messages with their former flags",
                            "Invoices: 3000 messages restored",
                            "10 messages or mailboxes stay as others have left them");

            assertEquals(
                    Stream.concat(
                                    plan.stream(),
                                    Stream.of("this is a preview: nothing was changed"))
                            .toList(),
                    run(undo + " --preview"));
            assertEquals(List.of(), laptop.command("NOOP").orThrow().untagged());
            RunningIdle idle = laptop.idle();
            assertEquals(plan, run(undo));
            while (!idle.next(ImapClient.TIMEOUT).orElseThrow().text().equals("* 3000 EXISTS")) {}
            idle.done().orThrow();

            Set<String> after = new HashSet<>(view(laptop, "Filed"));
            assertEquals(10, after.size());
            after.addAll(view(laptop, "Invoices"));
            assertEquals(before, after);
            assertEquals(Set.of(), view(laptop, "Trash"));
            assertEquals(
                    "nothing to bring back",
                    run("account undo ada --program=name=Phone --since=" + since).getFirst());
            assertEquals(3010, run("message list ada --mailbox=Invoices --at=" + since).size());
        }
    }

    @Test
    void missingMailIsFoundLookedAtAndBroughtBack() {
        try (ImapClient laptop = laptopOf("bob", 4);
                ImapClient phone = device("bob", "Phone")) {
            Set<String> before = view(laptop, "Invoices");
            String then = Moment.between().toString();
            send(
                    phone,
                    "SELECT Invoices",
                    "COPY 1:3 Trash",
                    "STORE 1:4 +FLAGS (\\Deleted)",
                    "EXPUNGE");

            List<String> missing = run("account missing bob");
            assertLinesMatch(
                    List.of(
                            "\\S+ "
                                    + TIME
                                    + " 3 messages moved to Trash from \"Invoices\", 3 still in Trash"
                                    + BY_PHONE,
                            "\\S+ " + TIME + " 1 messages expunged from \"Invoices\"" + BY_PHONE),
                    missing);
            String loss = " --loss=" + missing.getFirst().split(" ", 2)[0];
            assertLinesMatch(
                    List.of(
                            "M\\d+ " + TIME + " \\d+ \\[.*] Jörg <j@example.com>: bill 1",
                            ">> 2 >>"),
                    run("message list bob" + loss));
            assertTrue(
                    run("account past bob --at=" + then)
                            .containsAll(
                                    List.of("Invoices: then 4, now 0", "Trash: then 0, now 3")));

            assertEquals(
                    List.of("Invoices: 3 messages moved back"),
                    run("account bring-back bob" + loss));
            assertEquals(List.of("nothing to bring back"), run("account bring-back bob" + loss));
            assertEquals(
                    List.of("Invoices: 1 messages restored"),
                    run("message undelete bob --message-id=4@a"));
            assertEquals(before, view(laptop, "Invoices"));
            assertEquals(Set.of(), view(laptop, "Trash"));

            send(phone, "UNSELECT", "DELETE Invoices");
            assertEquals(
                    List.of("Invoices: created, 4 messages restored"),
                    run("account restore bob --at=" + then));
            assertEquals(List.of(), run("account missing bob"));
        }
    }

    @Test
    void aStoryNamesEachStepAndWhoTookIt() {
        try (var _ = laptopOf("carol", 2);
                ImapClient phone = device("carol", "Phone")) {
            send(
                    phone,
                    "SELECT Invoices",
                    "STORE 2 FLAGS (\\Seen)",
                    "MOVE 1:2 INBOX",
                    "RENAME INBOX Old",
                    "RENAME Old Older",
                    "DELETE Older");
        }
        run("account bring-back carol");

        List<String> story = run("message story carol --message-id=<2@a>");

        assertLinesMatch(
                List.of(
                        "M\\d+ Jörg <j@example.com>: bill 2",
                        TIME
                                + " arrived \"Invoices\" \\+\\[\\\\Flagged] \\[login .* \"name=Laptop\"]",
                        TIME + " flagged \"Invoices\" \\+\\[\\\\Seen] -\\[\\\\Flagged]" + BY_PHONE,
                        TIME + " moved \"Invoices -> INBOX\"" + BY_PHONE,
                        TIME + " moved \"INBOX -> Old\"" + BY_PHONE,
                        TIME + " mailbox renamed \"Old -> Older\"" + BY_PHONE,
                        TIME + " mailbox deleted \"Older\"" + BY_PHONE,
                        TIME + " restored \"Older\" \\+\\[\\\\Seen] \\[operator]",
                        "now in \"Older\""),
                story);
        List<String> found = run("message find carol 2");
        assertEquals(1, found.size());
        assertEquals(
                story, run("message story carol --email-id=" + found.getFirst().split(" ", 2)[0]));
    }

    @Test
    void historyComesInPagesInBothDirections() {
        laptopOf("dan", 1).close();
        List<HistoryChange> all = history("dan", false, 1000);

        assertEquals(HistoryChange.Kind.APPEND, all.getLast().kind());
        assertEquals(all, history("dan", false, 2));
        assertEquals(all.reversed(), history("dan", true, 3));
    }

    private static List<HistoryChange> history(String user, boolean newestFirst, int limit) {
        var first =
                new ShowHistory(
                        new LoginName(user),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        newestFirst,
                        Optional.empty(),
                        Optional.of(limit));
        return Pages.joined(first, administration::run).changes();
    }

    @Test
    void refusesInPlainWordsAndChangesNothing() {
        try (ImapClient laptop = laptopOf("eve", 3)) {
            send(laptop, "DELETE Invoices");
        }
        run("account quota eve --messages=2");
        List<String> before = run("account history eve");

        Commands.refuses(
                "room for 2 more messages, and 3 would come back", words("account bring-back eve"));
        assertTrue(
                Commands.output(1, words("account bring-back eve --preview"))
                        .contains("has room for 2 more, and 3 are needed"));
        Commands.refuses(
                "not retained that long", words("account undo eve --session=x --since=2001-01-01"));
        Commands.refuses("not retained that long", words("account past eve --at=2001-01-01"));
        Commands.refuses("not a time: 25:00", words("account undo eve --session=x --since=25:00"));
        assertTrue(
                Commands.output(2, words("account undo eve --since=0:00"))
                        .contains("name a session"));
        Commands.refuses(
                "give an id of account missing", words("account bring-back eve --loss=all"));
        Commands.refuses("no such message", words("message story eve --email-id=M999999"));
        Commands.refuses("no such mailbox", words("message list eve --mailbox=Invoices"));
        assertEquals(
                List.of("nothing to bring back"),
                run("account undo eve --session=x --since=00:00"));

        var hold = HoldAccountRequest.newBuilder().setLogin("eve").build();
        AccountMovesGrpc.newBlockingStub(administration.channel()).holdAccount(hold);
        Commands.refuses("is being moved", words("account bring-back eve"));
        Commands.refuses("is being moved", words("message undelete eve --into=INBOX --preview"));
        assertEquals(before, run("account history eve"));
    }
}
