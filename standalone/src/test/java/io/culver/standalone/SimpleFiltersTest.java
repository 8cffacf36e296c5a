package io.culver.standalone;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailboxName;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.model.sieve.UserScripts;
import io.culver.operations.account.Switch;
import io.culver.operations.api.Operation;
import io.culver.operations.mailbox.CreateMailbox;
import io.culver.operations.mailbox.ListMailboxes;
import io.culver.operations.sieve.Absence;
import io.culver.operations.sieve.ActivateScript;
import io.culver.operations.sieve.AddRule;
import io.culver.operations.sieve.CheckScript;
import io.culver.operations.sieve.DeactivateScript;
import io.culver.operations.sieve.DeleteScript;
import io.culver.operations.sieve.GetScript;
import io.culver.operations.sieve.ListRules;
import io.culver.operations.sieve.ListScripts;
import io.culver.operations.sieve.PutGlobalScript;
import io.culver.operations.sieve.PutScript;
import io.culver.operations.sieve.RemoveRule;
import io.culver.operations.sieve.Rule.Match;
import io.culver.operations.sieve.Rule.Part;
import io.culver.operations.sieve.SetAbsence;
import io.culver.operations.sieve.ShowAbsence;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver absence} and {@code culver filter}; mail that is delivered shows their effect. */
class SimpleFiltersTest {
    private static final String LINE =
            "\"q\" \\ \\\" ${x} ${hex:41} *? \u202Eab\u200F <b> 100%s */ #; }";
    private static final String NOTE = LINE + "\n.\n..\ntext:\n\n\tGrüße\"; discard; #\\";
    private static final ScriptName RULES = new ScriptName("culver-rules");
    private static final ScriptName ABSENCE = new ScriptName("culver-absence");
    private static final ScriptName OWN = new ScriptName("my \"own\" ${x}");
    private static final String FILES =
            "require [\"fileinto\", \"variables\"]; if header :contains \"Subject\" \"old\" { fileinto \"Archive\"; }";

    @TempDir private static Path data;
    private static SmtpSink relay;
    private static CulverServer server;
    private static Acting operator;

    private LoginName ada;

    @BeforeAll
    static void start() throws IOException {
        relay = new SmtpSink(0, "8BITMIME", "SMTPUTF8");
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0,
                                "culver.sieve.enabled",
                                true,
                                "culver.sieve.port",
                                0,
                                "culver.lmtp.relay",
                                "127.0.0.1:" + relay.address().getPort()));
        operator = Acting.asOperator(server);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        relay.close();
    }

    @BeforeEach
    void addAccount() {
        ada = operator.addAccount(UUID.randomUUID() + "@example.org");
    }

    private void deliver(String sender, String fields) throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<%s>\nS: 250\nC: RCPT TO:<%s>\nS: 250\nC: DATA\nS: 354"
                            .formatted(sender, ada));
            String to = fields.startsWith("To:") ? "" : "To: " + ada + "\r\n";
            String reply = mta.sendMessage((to + fields + "\r\n\r\nText\r\n").getBytes(UTF_8));
            assertTrue(reply.startsWith("250"), reply);
        }
    }

    private void deliver(String fields) throws IOException {
        deliver("eve@example.com", fields);
    }

    /** The mailboxes that have messages, with their number. */
    private Map<String, Long> counts() {
        return operator
                .run(new ListMailboxes(ada, Optional.empty(), Optional.empty()))
                .mailboxes()
                .stream()
                .filter(it -> it.messages() > 0)
                .collect(Collectors.toMap(it -> it.name().value(), it -> it.messages()));
    }

    private List<SmtpSink.Mail> sent() {
        return relay.accepted().stream().filter(it -> it.text().contains(ada.value())).toList();
    }

    /** Waits for the reply to a last sender, and returns to whom replies were sent. */
    private Set<String> answeredUpTo(String last) throws IOException {
        deliver(last, "Subject: last");
        eventually(() -> sent().stream().anyMatch(it -> it.rcpt().contains(last)));
        return sent().stream()
                .map(it -> it.rcpt().replaceAll(".*<|>.*", ""))
                .collect(Collectors.toSet());
    }

    private SetAbsence away(String text, Optional<Instant> from, Optional<Instant> until) {
        return new SetAbsence(ada, Switch.ON, Optional.empty(), Optional.of(text), from, until);
    }

    private SetAbsence away(String text) {
        return away(text, Optional.empty(), Optional.empty());
    }

    private SetAbsence keeping(Switch state) {
        return new SetAbsence(
                ada, state, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private AddRule filing(Part field, Match match, String value, String mailbox) {
        return new AddRule(
                ada,
                field,
                match,
                value,
                Optional.of(new MailboxName(mailbox)),
                false,
                false,
                false,
                Optional.empty());
    }

    private AddRule flagging(String subject) {
        return new AddRule(
                ada,
                Part.SUBJECT,
                Match.CONTAINS,
                subject,
                Optional.empty(),
                true,
                true,
                false,
                Optional.empty());
    }

    private AddRule forwarding(String subject, String address, boolean discards) {
        return new AddRule(
                ada,
                Part.SUBJECT,
                Match.IS,
                subject,
                Optional.empty(),
                false,
                false,
                discards,
                Optional.of(address));
    }

    private void activate(ScriptName name, String script) {
        operator.run(new PutScript(ada, name, new ScriptText(script)));
        operator.run(new ActivateScript(ada, name));
    }

    private String script(ScriptName name) {
        return operator.run(new GetScript(ada, name)).script().value();
    }

    private List<String> command(String... words) {
        return Commands.run(
                0,
                Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }

    @Test
    void theNoteArrivesAsItWasWritten() throws IOException, MessagingException {
        activate(OWN, FILES); // its variables must not reach the note
        Absence stored =
                operator.asUser(ada.value())
                        .run(
                                new SetAbsence(
                                        ada,
                                        Switch.ON,
                                        Optional.of(LINE),
                                        Optional.of(NOTE.replace("\n", "\r\n")),
                                        Optional.empty(),
                                        Optional.empty()));
        assertEquals(
                new Absence(
                        true, LINE, NOTE, Optional.empty(), Optional.empty(), true, false, true),
                stored);

        assertEquals(Set.of("zoe@example.com"), answeredUpTo("zoe@example.com"));

        String unstuffed =
                sent().getFirst().text().replaceAll("(?m)^\\.", "").replace("\n", "\r\n");
        var reply =
                new MimeMessage(
                        Session.getInstance(new Properties()),
                        new ByteArrayInputStream(unstuffed.getBytes(UTF_8)));
        assertEquals(LINE, reply.getSubject());
        assertEquals(NOTE, reply.getContent().toString().replace("\r\n", "\n").stripTrailing());
        assertEquals(Map.of("INBOX", 1L), counts());
    }

    @Test
    void theNoteIsSentOnlyWhileItIsOnAndWithinItsTimes() throws IOException {
        Instant now = Instant.now();
        operator.run(away("soon", Optional.of(now.plusSeconds(3600)), Optional.empty()));
        deliver("early@example.com", "Subject: a");
        operator.run(keeping(Switch.OFF));
        deliver("off@example.com", "Subject: b");
        assertEquals("soon", operator.run(keeping(Switch.ON)).text());
        operator.run(
                away("over", Optional.empty(), Optional.of(Instant.parse("2999-01-01T00:00:00Z"))));
        operator.run(
                new PutScript(
                        ada, ABSENCE, new ScriptText(script(ABSENCE).replace("2999-", "2001-"))));
        deliver("late@example.com", "Subject: c");
        operator.run(
                away("now", Optional.of(now.minusSeconds(1)), Optional.of(now.plusSeconds(3600))));

        assertEquals(Set.of("zoe@example.com"), answeredUpTo("zoe@example.com"));
        assertEquals(Map.of("INBOX", 4L), counts());
    }

    @Test
    void theNoteAnswersMailToAnAliasAndFiledMailButNoDiscardedMail() throws IOException {
        command("account", "alias", ada.value(), "lovelace");
        operator.run(away("away"));
        operator.run(filing(Part.SUBJECT, Match.IS, "filed", "Archive"));
        command("filter", "add", ada.value(), "subject", "is", "unwanted", "--discard");
        deliver("unwanted@example.com", "Subject: unwanted");
        deliver("filed@example.com", "Subject: filed");
        deliver("alias@example.com", "To: lovelace@example.org");
        eventually(() -> sent().size() >= 2);
        assertEquals(
                Set.of("filed@example.com", "alias@example.com", "zoe@example.com"),
                answeredUpTo("zoe@example.com"));
    }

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
    void refusesANoteBesideAScriptThatAnswersOrRejects() {
        operator.run(
                new PutScript(
                        ada,
                        new ScriptName("inner"),
                        new ScriptText("require \"vacation\"; if true { vacation \"mine\"; }")));
        activate(OWN, "require \"include\"; include \"inner\";");
        assertTrue(
                operator.refused(MailError.CANNOT, away("away"))
                        .contains(OWN + " sends automatic replies"));
        activate(OWN, "require \"ereject\"; if size :over 1M { ereject \"big\"; }");
        assertTrue(operator.refused(MailError.CANNOT, away("away")).contains("rejects mail"));
        operator.refused(MailError.CANNOT, forwarding("a", "a@example.net", false));
        assertEquals(List.of("  inner", "* " + OWN), command("sieve", "list", ada.value()));

        activate(OWN, "require \"vacation\"; if false # true\n{ vacation \"switched off\"; }");
        assertTrue(operator.run(away("away")).running());
    }

    @Test
    void overwritesNoScriptThatWasEdited() {
        operator.run(away("away"));
        String rules = script(RULES) + "# my comment\r\n";
        operator.run(new PutScript(ada, RULES, new ScriptText(rules)));
        assertTrue(operator.run(new ListRules(ada)).edited());
        assertTrue(operator.refused(MailError.CANNOT, flagging("a")).contains("another program"));
        assertFalse(operator.run(keeping(Switch.OFF)).on());
        assertTrue(operator.run(keeping(Switch.ON)).running());
        assertEquals(rules, script(RULES));

        operator.run(new PutScript(ada, ABSENCE, new ScriptText("keep;")));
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
                        Optional.of("f@example.net")));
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
        assertEquals(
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
                """
                        .replace("\n", "\r\n"),
                script(RULES));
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
    void storesNothingIfOnlyOneScriptHasRoom() {
        IntStream.range(1, UserScripts.MAX)
                .forEach(i ->
                        operator.run(
                                new PutScript(
                                        ada, new ScriptName("s" + i), new ScriptText("keep;"))));
        operator.refused(MailError.LIMIT, away("away"));
        assertEquals(UserScripts.MAX - 1, operator.run(new ListScripts(ada)).scripts().size());
    }

    @Test
    void namesWrongArguments() {
        Optional<Instant> soon = Optional.of(Instant.now().plusSeconds(3600));
        Map<Operation<?>, String> wrong =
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
        operator.refused(MailError.INVALID, new PutScript(ada, OWN, new ScriptText("redirect;")));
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
