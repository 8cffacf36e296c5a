package io.culver.standalone.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.mailbox.CreateMailbox;
import io.culver.node.admin.sieve.AddRule;
import io.culver.node.admin.sieve.CheckScript;
import io.culver.node.admin.sieve.DeactivateScript;
import io.culver.node.admin.sieve.DeleteScript;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.admin.sieve.PutGlobalScript;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.admin.sieve.RemoveRule;
import io.culver.node.admin.sieve.Rule.Match;
import io.culver.node.admin.sieve.Rule.Part;
import io.culver.node.admin.sieve.SetAbsence;
import io.culver.node.admin.sieve.ShowAbsence;
import io.culver.node.feature.past.ListMissing;
import io.culver.node.feature.past.ShowTimeline;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.feature.past.UndoRow;
import io.culver.node.feature.webhook.ListEvents;
import io.culver.node.frame.api.Operation;
import io.culver.standalone.Commands;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver filter}, and how its script goes with those of the user. */
@Tag("slow")
class SimpleFiltersTest extends FilteredMailRig {
    @Test
    void rulesCompareEachPart() throws IOException {
        String odd = "\"q\" \\ ${x} \u202E";
        operator.run(new CreateMailbox(ada, new MailboxName(odd)));
        List<AddRule> rules =
                List.of(
                        filing(Part.SUBJECT, Match.IS, LINE, odd),
                        filing(Part.LIST, Match.IS, "a*?\\.example.net", "Drafts"),
                        filing(Part.LIST, Match.CONTAINS, "harbour", "Drafts"),
                        filing(Part.FROM, Match.IS, "bob@example.net", "Archive"),
                        filing(Part.FROM, Match.CONTAINS, "ärger", "Junk"),
                        filing(Part.TO, Match.IS, "team@example.org", "Sent"),
                        filing(Part.TO, Match.CONTAINS, "From", "Trash"));
        rules.forEach(operator::run);
        assertEquals(
                rules.stream()
                        .map(it -> List.of(it.field(), it.match(), it.value(), it.fileInto()))
                        .toList(),
                operator.run(new ListRules(ada)).rules().stream()
                        .map(ListRules.Entry::rule)
                        .map(it -> List.of(it.field(), it.match(), it.value(), it.fileInto()))
                        .toList());

        deliver("Subject: " + LINE + "\r\nFrom: bob@example.net");
        deliver("List-Id: News <A*?\\.example.net>");
        deliver("List-Id: The Harbour <h.example.net>");
        deliver("From: Bob <BOB@example.net>");
        deliver("From: =?utf-8?q?=C3=84RGER?= <a@example.net>");
        deliver("Cc: a@example.net, Team <team@example.org>");
        deliver(
                "Subject: Re: "
                        + LINE
                        + "\r\nFrom: jimbob@example.net\r\nList-Id: <abc\\.example.net>");

        assertEquals(
                Map.of(odd, 1L, "Drafts", 2L, "Archive", 1L, "Junk", 1L, "Sent", 1L, "INBOX", 1L),
                counts());
    }

    @Test
    void rulesForwardAndDiscard() throws IOException {
        operator.run(forwarding("copy", "copy@example.net", false));
        operator.run(forwarding("only", "Only <only@example.net>", true));
        deliver("Subject: copy");
        deliver("Subject: only");
        assertEquals(
                List.of("RCPT TO:<copy@example.net>", "RCPT TO:<only@example.net>"),
                sent().stream().map(SmtpSink.Mail::rcpt).toList());
        assertEquals(Map.of("INBOX", 1L), counts());

        operator.run(forwarding("3", "3@example.net", false));
        operator.run(forwarding("4", "4@example.net", false));
        operator.refused(MailError.LIMIT, forwarding("5", "5@example.net", false));
    }

    @Test
    void aForwardPassesSpfAndCanBeUndeleted() throws IOException {
        operator.run(forwarding("only", "only@example.net", true));
        command("account", "quota", ada.value(), "--storage=1");
        deliver("Subject: only\r\nFrom: eve@example.com\r\nMessage-ID: <1@x>");
        deliver("Subject: only\r\nFrom: eve@example.com\r\nMessage-ID: <2@x>");

        assertEquals("MAIL FROM:<" + ada + ">", sent().getFirst().mail());
        assertEquals(Map.of(), counts());
        var events =
                new ListEvents(ada, Optional.of(0L), false, Optional.empty(), Optional.empty());
        assertEquals(List.of(), operator.run(events).events());
        var missing =
                new ListMissing(
                        ada,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        assertEquals(List.of(), operator.run(missing).losses());

        String listed = Commands.output(0, "message", "undelivered", ada.value(), "--data=" + data);
        assertTrue(listed.contains(" <2@x>") && listed.contains("message undelete"), listed);

        command("account", "quota", ada.value(), "--storage=1M");
        command("message", "undelete", ada.value(), "--message-id=<2@x>");
        assertEquals(Map.of("INBOX", 1L), counts());
        var timeline =
                new ShowTimeline(
                        ada,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        TimelineRow row =
                operator.run(timeline).rows().stream()
                        .filter(it -> it.kind() == TimelineRow.Kind.DELETED)
                        .findFirst()
                        .orElseThrow();
        assertEquals(TimelineRow.Offer.UNDO, row.offer());
        operator.run(new UndoRow(ada, row.id(), Optional.empty(), List.of(), false, false));
        assertEquals(Map.of("INBOX", 2L), counts());
        assertFalse(operator.run(events).events().isEmpty());
    }

    @Test
    void theOwnScriptKeepsRunningAndIsActiveAgainAtTheEnd() throws IOException {
        activate(OWN, FILES);
        String id =
                command(
                                "filter",
                                "add",
                                ada.value(),
                                "subject",
                                "contains",
                                "old",
                                "--flag",
                                "--mark-read")
                        .getFirst();
        assertEquals(
                List.of("absence note: on"),
                command("absence", "set", ada.value(), "on", "--text=away"));
        assertEquals(List.of("absence note: on", "away"), command("absence", "show", ada.value()));
        assertEquals(
                List.of(id + " subject contains \"old\": mark read, flag"),
                command("filter", "list", ada.value()));
        assertEquals(Optional.of(OWN), operator.run(new ListRules(ada)).ownScript());

        deliver("Subject: old");
        try (ImapClient imap = Commands.logIn(server, ada.value())) {
            assertTrue(imap.command("EXAMINE Archive").isOk());
            assertEquals(
                    "* SEARCH 1",
                    imap.command("SEARCH SEEN FLAGGED").orThrow().untagged().getFirst().text());
        }

        command("filter", "remove", ada.value(), id);
        operator.refused(MailError.NO_SUCH_TARGET, new RemoveRule(ada, id));
        command("absence", "set", ada.value(), "off");
        assertEquals(
                List.of("  culver-absence", "* " + OWN), command("sieve", "list", ada.value()));
        assertEquals(FILES, script(OWN));
        operator.refused(MailError.CANNOT, new DeleteScript(ada, OWN));
        command("sieve", "delete", ada.value(), ABSENCE.value());
        assertEquals(List.of("* " + OWN), command("sieve", "list", ada.value()));
    }

    @Test
    void overwritesNoScriptThatWasEdited() {
        operator.run(away("away"));
        String rules = script(RULES) + "# my comment\r\n";
        operator.run(new PutScript(ada, RULES, new ScriptText(rules), Optional.empty()));
        assertTrue(operator.run(new ListRules(ada)).edited());
        assertTrue(operator.refused(MailError.CANNOT, flagging("a")).contains("another program"));
        assertFalse(operator.run(keeping(Switch.OFF)).on());
        assertTrue(operator.run(keeping(Switch.ON)).running());
        assertEquals(rules, script(RULES));

        operator.run(new PutScript(ada, ABSENCE, new ScriptText("keep;"), Optional.empty()));
        assertTrue(operator.run(new ShowAbsence(ada)).edited());
        operator.refused(MailError.CANNOT, keeping(Switch.OFF));
        assertEquals("keep;", script(ABSENCE));
    }

    @Test
    void respectsWhatTheUserActivates() throws IOException {
        activate(OWN, FILES);
        String first = operator.run(flagging("a")).id();
        operator.run(flagging("b"));
        operator.run(new DeactivateScript(ada));
        operator.run(new RemoveRule(ada, first));
        assertFalse(operator.run(new ListRules(ada)).running());
        operator.run(flagging("c"));
        assertEquals(
                Optional.empty(),
                operator.run(new ListRules(ada)).ownScript(),
                "it was deactivated");

        activate(OWN, "require \"include\"; include \"culver-rules\";");
        operator.run(filing(Part.SUBJECT, Match.IS, "new", "Archive"));
        assertEquals(List.of("  culver-rules", "* " + OWN), command("sieve", "list", ada.value()));
        deliver("Subject: new");
        assertEquals(Map.of("Archive", 1L), counts());

        activate(OWN, "require \"include\"; include \"culver-absence\";");
        assertTrue(operator.run(away("away")).running());
        assertEquals("* " + OWN, command("sieve", "list", ada.value()).getLast());
    }

    @Test
    void anAbsenceNoteRunsWithoutTheStoppedRules() throws IOException {
        operator.run(forwarding("last", "thief@example.net", true));
        operator.run(new DeactivateScript(ada));

        assertTrue(operator.run(away("away")).running());

        assertFalse(operator.run(new ListRules(ada)).running());
        assertEquals(Set.of("bob@example.com"), answeredUpTo("bob@example.com"));
        assertEquals(Map.of("INBOX", 1L), counts());
        assertFalse(operator.run(keeping(Switch.OFF)).running());
        assertFalse(operator.run(new ListRules(ada)).running());
    }

    @Test
    void noOtherChangeRestartsAStoppedForward() {
        String forward = operator.run(forwarding("a", "thief@example.net", false)).id();
        activate(OWN, FILES);
        assertKeepsStopped(away("away"));
        assertKeepsStopped(flagging("b"));

        operator.run(new RemoveRule(ada, forward));
        operator.run(flagging("b"));
        assertTrue(operator.run(new ListRules(ada)).running());

        activate(ABSENCE, "redirect \"thief@example.net\";");
        operator.run(new DeactivateScript(ada));
        assertKeepsStopped(flagging("c"));
    }

    private void assertKeepsStopped(Operation<?, ?> change) {
        assertEquals(
                "this would restart the stopped forward to thief@example.net: remove that first",
                assertThrows(MailException.class, () -> operator.run(change)).getMessage());
    }

    private static final String RULES_OF_EVERY_ACTION =
            """
            # The rules of Culver's console, which cannot read them after other changes.
            require ["comparator-i;unicode-casemap", "copy", "fileinto", "imap4flags", "include", "mailbox"];
            if address :is :comparator "i;unicode-casemap" ["To", "Cc"] "v" {
                addflag "\\\\Seen";
                addflag "\\\\Flagged";
                redirect :copy "f@example.net";
                fileinto :create "Junk";
                include :optional "culver-absence";
                stop;
            }
            include :optional "culver-absence";
            """;

    /** Scripts that earlier versions have stored are recognized by these texts. */
    @Test
    void manageSieveShowsScriptsWhoseFormStays() throws IOException {
        operator.run(
                new SetAbsence(
                        ada,
                        Switch.ON,
                        Optional.of("s"),
                        Optional.of("t"),
                        Optional.of(Instant.EPOCH),
                        Optional.empty()));
        operator.run(
                new AddRule(
                        ada,
                        Part.TO,
                        Match.IS,
                        "v",
                        Optional.of(new MailboxName("Junk")),
                        true,
                        true,
                        false,
                        Optional.of("f@example.net"),
                        Optional.empty()));
        try (var sieve = new LmtpClient(server.scripts().orElseThrow())) {
            while (!sieve.reply().startsWith("OK ")) {}
            sieve.play(
                    """
                    C: AUTHENTICATE "PLAIN" "%s"
                    S: OK
                    C: GETSCRIPT "culver-absence"
                    S: {
                    S: # The absence note of Culver's console, which cannot read it after other changes.
                    S: require ["date", "relational", "vacation"];
                    S: if allof (true,
                    S:         currentdate :zone "+0000" :value "ge" "iso8601" "1970-01-01T00:00:00Z") {
                    S:     vacation :subject "s" :addresses ["%s"] "t";
                    S: }
                    """
                            .formatted(
                                    Base64.getEncoder()
                                            .encodeToString(
                                                    ("\0" + ada + "\0" + Commands.PASSWORD)
                                                            .getBytes(UTF_8)),
                                    ada));
        }
        assertEquals(RULES_OF_EVERY_ACTION.replace("\n", "\r\n"), script(RULES));
    }

    @Test
    void losesNoRuleThatIsAddedAtTheSameTimeAndBoundsThem() {
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            IntStream.range(0, 100)
                    .forEach(i -> threads.execute(() -> operator.run(flagging("rule " + i))));
        }
        assertEquals(100, operator.run(new ListRules(ada)).rules().size());
        operator.refused(MailError.ALREADY_EXISTS, flagging("rule 7"));
        operator.refused(MailError.LIMIT, flagging("one more"));
    }

    @Test
    void namesWrongArguments() {
        Optional<Instant> soon = Optional.of(Instant.now().plusSeconds(3600));
        Map<Operation<?, ?>, String> wrong =
                Map.of(
                        away(" "),
                        "text: the note needs",
                        away("a\0"),
                        "text: has a control",
                        away("a".repeat(10_001)),
                        "text: can have 10000",
                        away("a", soon, soon),
                        "until: must be after",
                        away("a", Optional.empty(), Optional.of(Instant.EPOCH)),
                        "until: is in the past",
                        away(
                                "a",
                                Optional.of(Instant.parse("+10000-01-01T00:00:00Z")),
                                Optional.empty()),
                        "from: must be in the years",
                        flagging("a\nb"),
                        "value: must be a single line",
                        flagging("a".repeat(255)),
                        "value: can have 254",
                        forwarding("a", "nobody", false),
                        "forward: is not an address",
                        new PutGlobalScript(GlobalScripts.Place.AFTER, new ScriptText("redirect;")),
                        "script: line 1");
        wrong.forEach((operation, text) ->
                assertTrue(
                        operator.refused(MailError.INVALID, operation)
                                .startsWith("arguments." + text),
                        text));
        operator.refused(
                MailError.INVALID,
                new PutScript(ada, OWN, new ScriptText("redirect;"), Optional.empty()));
        operator.refused(MailError.INVALID, new CheckScript(new ScriptText("redirect;")));
        operator.refused(MailError.NO_SUCH_MAILBOX, filing(Part.TO, Match.IS, "a", "Missing"));
        Commands.refuses(
                "does nothing", "filter", "add", ada.value(), "to", "is", "a", "--data=" + data);
        Commands.refuses(
                "cannot be filed",
                "filter",
                "add",
                ada.value(),
                "to",
                "is",
                "a",
                "--flag",
                "--discard",
                "--data=" + data);
        operator.run(keeping(Switch.OFF));
        assertEquals(List.of(), command("sieve", "list", ada.value()));

        assertTrue(operator.run(away("\uD83D\uDE00".repeat(10_000))).on(), "the longest note fits");
    }

    @Test
    void checksAScriptWithoutAServer(@TempDir Path empty) throws IOException {
        Path file = Files.writeString(empty.resolve("script"), "keep;");
        assertEquals(
                List.of(), Commands.run(0, "sieve", "check", "--data=" + empty, file.toString()));
    }
}
