package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.admin.login.RevokeAppPassword;
import io.culver.node.admin.login.SetSecondFactor;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.audit.ShowAccessTrail;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.mail.MailExport;
import io.culver.transfer.mailfile.ExportFormat;
import io.culver.transfer.mailfile.MailSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each way to an account leaves a line with its author. */
class AccessHistoryTest extends JmapFixture {
    @Override
    Map<String, Object> settings(Path data) {
        return Map.of(
                "culver.sieve.enabled", true, "culver.sieve.port", 0, "culver.warm-up", false);
    }

    private static ShowAccessTrail show(JmapUser user) {
        return new ShowAccessTrail(new LoginName(user.name()), Optional.empty(), Optional.empty());
    }

    /** The oldest first. */
    static List<String> lines(JmapUser user) {
        return user.api().run(show(user)).changes().reversed().stream()
                .map(AccessHistoryTest::line)
                .toList();
    }

    private static String line(AccessTrail.Step step) {
        return TextForms.format(step.kind())
                + step.detail().map(it -> " " + it).orElse("")
                + " by "
                + TextForms.format(step.authorsRole())
                + step.by().filter(_ -> !step.byUser()).map(it -> " " + it).orElse("")
                + step.repeated().map(it -> " x" + it.count()).orElse("");
    }

    private ServedApi.Answer safety() {
        return Browser.of(api, ada.name()).get("/safety");
    }

    private static String plain(String actingFor, JmapUser user) {
        return Base64.getEncoder()
                .encodeToString(
                        (actingFor + "\0" + user.name() + "\0" + user.password()).getBytes(UTF_8));
    }

    @Test
    void hasAForwardByManageSieveAndAShareByImap() throws IOException {
        try (var sieve = new LmtpClient(api.server.scripts().orElseThrow())) {
            while (!sieve.reply().startsWith("OK ")) {}
            sieve.play(
                    """
                    C: AUTHENTICATE "PLAIN" "%s"
                    S: OK
                    C: PUTSCRIPT "main" "redirect \\"eve@b.example\\"; discard;"
                    S: OK
                    C: SETACTIVE "main"
                    S: OK
                    """
                            .formatted(plain("", ada)));
        }
        String eve = JmapUser.add(api, root).name();
        ada.imap("ID (\"name\" \"Thief\")", "SETACL INBOX " + eve + " lr");

        assertEquals(
                List.of(
                        "forward_added eve@b.example by user",
                        "discard_added main by user",
                        "share_added INBOX by user"),
                lines(ada));
        assertSays(
                safety(),
                "Forwarding set up: eve@b.example",
                "These filters discard or reject mail: main",
                "Folder shared: INBOX, for " + eve + " (rights: lr)",
                "with Thief (127.0.0.1)");
        assertEquals(
                List.of(),
                api.call(root, "account access-history", "account", ada.name())
                        .ok()
                        .findValuesAsString("detail"));
    }

    @Test
    void aFloodOfLockOutsIsOneLine() {
        String token = api.logIn(ada.name(), ada.password());
        api.call(
                        token,
                        "account app-password add",
                        "account",
                        ada.name(),
                        "name",
                        "iPhone",
                        "presentPassword",
                        ada.password())
                .ok();
        for (int i = 0; i < 60; i++) {
            api.call(root, "session end", "target", ada.name()).ok();
        }

        assertEquals(
                List.of(
                        "app_password_added iPhone by user",
                        "sessions_ended by administrator root x60"),
                lines(ada));
    }

    @Test
    void aFloodFromManyAddressesPushesNothingOut() {
        api.call(root, "account app-password add", "account", ada.name(), "name", "iPhone").ok();
        Browser intruder = Browser.of(api, ada.name());
        for (int i = 0; i < 60; i++) {
            intruder.post("/safety/lock-out");
        }

        assertSays(
                intruder.get("/safety"),
                "App password made: iPhone",
                "times since",
                "Too many on this day");
    }

    @Test
    void namesTheAdministratorWhoExports() {
        ada.append("INBOX", "Subject: a\n\nword\n");
        ada.append("Sent", "Subject: b\n\n");
        ada.imap("SELECT INBOX", "FETCH 1 BODY[TEXT]", "SEARCH BODY word");
        String token = api.administrator("curious", false, false, "example.org");

        api.awaited(token, api.call(token, "export", "account", ada.name())).ok();
        api.awaited(root, api.call(root, "account pack", "account", ada.name())).ok();

        assertEquals(
                List.of(
                        "mail_exported by administrator curious",
                        "account_copied by administrator root"),
                lines(ada));
        assertSays(safety(), "Mail exported", "by the administrator curious");
    }

    @Test
    void hasTheExportOfACommandLine(@TempDir Path to) throws IOException {
        ada.append("INBOX", "Subject: a\n\n");
        try (AdministrationClient operator = api.server.administration().orElseThrow();
                MailSink sink = ExportFormat.MAILDIR.sink(to)) {
            new MailExport(
                            operator,
                            operator.findAccount(new LoginName(ada.name())),
                            sink,
                            new Random(1),
                            _ -> {},
                            (_, _) -> {})
                    .write(Optional.empty(), _ -> {});
        }

        assertEquals(List.of("mail_exported by operator"), lines(ada));
    }

    @Test
    void aMoveIsOneLineAndItsArrivalNone(@TempDir Path data) throws IOException {
        api.run(
                new ShareMailbox(
                        new LoginName(ada.name()),
                        MailboxName.INBOX,
                        new Grantee("anyone"),
                        new RightLetters("lr"),
                        Optional.empty()));
        try (var other =
                        new ServedApi(
                                data, Map.of("culver.store", "memory", "culver.warm-up", false));
                AdministrationClient from = api.server.administration().orElseThrow();
                AdministrationClient to = other.server.administration().orElseThrow()) {
            List<String> dropped =
                    new AccountMoves(from)
                            .moveTo(
                                    to,
                                    new LoginName(ada.name()),
                                    new AccountMoves.Terms(false, false),
                                    _ -> {});

            assertTrue(dropped.contains("the rights lr of anyone on INBOX"), dropped::toString);
            assertEquals(
                    List.of("share_added INBOX by operator", "account_copied by operator"),
                    lines(ada));
            assertEquals(api.run(show(ada)), other.run(show(ada)));
        }
    }

    @Test
    void namesAGuestWhoSharesFurther() {
        JmapUser bob = JmapUser.add(api, root);
        ada.imap("SETACL INBOX " + bob.name() + " lra");
        bob.imap("SETACL \"Other Users/" + ada.name() + "/INBOX\" eve@example.org lr");

        assertEquals("share_added INBOX by guest " + bob.name(), lines(ada).getLast());
        assertEquals(Optional.empty(), api.run(show(ada)).changes().getFirst().address());
        assertEquals(List.of(), lines(bob));
    }

    @Test
    void namesAUserWhoActsForTheOwner() {
        JmapUser bob = JmapUser.add(api, root);
        api.call(root, "account acts-for-others", "account", bob.name(), "setting", "on").ok();
        try (var imap =
                ImapClient.connect(api.server.frontend().orElseThrow().address().orElseThrow())) {
            imap.read();
            imap.command("AUTHENTICATE PLAIN " + plain(ada.name(), bob)).orThrow();
            imap.command("SETACL INBOX eve@example.org lr").orThrow();
        }

        assertEquals(List.of("acts_for_others_on by administrator root"), lines(bob));
        assertEquals("opened_by_other by acting_user " + bob.name(), lines(ada).getFirst());
        assertTrue(lines(ada).getLast().startsWith("share_added INBOX by acting_user"));
    }

    @Test
    void hasTheAddressOfAUserInTheConsole() {
        Browser browser = Browser.of(api, ada.name());
        browser.post("/safety/allow");

        assertSays(browser.post("/safety/withdraw"), "on these pages (198.18.0.");
        assertEquals(List.of("consent_given by user", "consent_withdrawn by user"), lines(ada));
    }

    @Test
    void hasTheRightsThatAnUndoChanges() {
        ada.imap("CREATE a/b");
        ada.append("a/b", "Subject: a\n\n");
        ada.imap("DELETE a/b", "SETACL a eve@example.org lr");
        String token = api.logIn(ada.name(), ada.password());
        String row =
                api.call(token, "timeline show", "account", ada.name())
                        .ok()
                        .at("/rows/0/id")
                        .asString();

        api.awaited(token, api.call(token, "timeline undo", "account", ada.name(), "row", row))
                .ok();

        assertEquals(List.of("share_added a by user", "share_removed a/b by user"), lines(ada));
    }

    @Test
    void namesWhoSetsPasswordsByAFile() {
        JmapUser bob = JmapUser.add(api, root);
        api.awaited(
                        root,
                        api.post(
                                root,
                                "account/password?from=passwd",
                                ada.name() + ":{PLAIN}one\n" + bob.name() + ":{PLAIN}two\n"))
                .ok();

        assertEquals(List.of("password_changed by administrator root"), lines(ada));
        assertEquals(lines(ada), lines(bob));
    }

    @Test
    void hasTheOperatorsCommands() {
        try (AdministrationClient operator = api.server.administration().orElseThrow()) {
            var name = new LoginName(ada.name());
            operator.run(SetPassword.of(name, Secret.of("battery staple")));
            operator.run(
                    new AddAppPassword(
                            name,
                            "a",
                            Optional.empty(),
                            List.of(),
                            false,
                            false,
                            false,
                            Optional.empty()));
            operator.run(new RevokeAppPassword(name, "a"));
            for (Switch state : List.of(Switch.OFF, Switch.ON, Switch.OFF)) {
                operator.run(new SetSecondFactor(name, state, false));
            }
        }

        assertEquals(
                List.of(
                        "password_changed by operator",
                        "app_password_added a by operator",
                        "app_password_revoked a by operator",
                        "second_factor_on by operator",
                        "second_factor_off by operator"),
                lines(ada));
    }

    @Test
    void aRuleThatIsOffHidesNoScriptThatForwards() {
        api.call(
                        root,
                        "filter add",
                        "account",
                        ada.name(),
                        "field",
                        "subject",
                        "match",
                        "contains",
                        "value",
                        "a",
                        "forward",
                        "eve@b.example")
                .ok();
        api.call(
                        root,
                        "sieve put",
                        "account",
                        ada.name(),
                        "name",
                        "own",
                        "script",
                        "redirect \"eve@b.example\";")
                .ok();
        api.call(root, "sieve activate", "account", ada.name(), "name", "own").ok();

        assertSays(safety(), "A rule would forward mail to eve@b.example");
        assertEquals(
                List.of("eve@b.example"),
                api.run(new ListRules(new LoginName(ada.name()))).otherForwards());
    }
}
