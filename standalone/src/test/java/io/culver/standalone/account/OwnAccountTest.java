package io.culver.standalone.account;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountService;
import io.culver.accounts.credential.OneTimeCode;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.model.SpecialUse;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.admin.login.BeginSecondFactor;
import io.culver.node.admin.login.ConfirmSecondFactor;
import io.culver.node.admin.login.Device;
import io.culver.node.admin.login.EndSessions;
import io.culver.node.admin.login.ListHeldLogins;
import io.culver.node.admin.login.ListLogins;
import io.culver.node.admin.login.ListSessions;
import io.culver.node.admin.login.ReleaseLogins;
import io.culver.node.admin.login.RemoveSecondFactor;
import io.culver.node.admin.login.RevokeAppPassword;
import io.culver.node.admin.login.Seed;
import io.culver.node.admin.login.SetSecondFactor;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.admin.login.UserOrAddress;
import io.culver.node.admin.mailbox.CreateMailbox;
import io.culver.node.admin.mailbox.DeleteMailbox;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.admin.mailbox.ListMailboxes;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.admin.mailbox.RenameMailbox;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.admin.mailbox.SetMailboxUse;
import io.culver.node.admin.mailbox.Share;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.admin.mailbox.ShowMailboxRights;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.AddRule;
import io.culver.node.admin.sieve.GetScript;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.admin.sieve.Rule;
import io.culver.node.admin.sieve.ShowAbsence;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.Acting;
import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users, support and administrators of a domain can do to logins and mailboxes. */
@Tag("slow")
class OwnAccountTest {
    private static final Optional<String> FIRST = Optional.empty();
    private static final Optional<Integer> ALL = Optional.empty();
    private static final Optional<Secret> PASSWORD = Optional.of(Secret.of(Commands.PASSWORD));
    private static final MailboxName SENT = new MailboxName("Sent");

    @TempDir private static Path data;
    private static CulverServer server;
    private static Acting operator;
    private static Acting administrator;
    private static Acting support;
    private static LoginName colleague;
    private static LoginName stranger;

    private LoginName ada;

    @BeforeAll
    static void start() throws IOException {
        server =
                Commands.serve(
                        data,
                        Map.of("culver.store", "memory", "culver.limits.trusted-networks", ""));
        operator = Acting.asOperator(server);
        administrator = operator.asAdministrator("boss", "a.example", false);
        support = operator.asAdministrator("desk", "a.example", true);
        colleague = operator.addAccount("colleague@a.example");
        stranger = operator.addAccount("stranger@b.example");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void addAccount() {
        ada = operator.addAccount(UUID.randomUUID() + "@a.example");
    }

    private boolean logsIn(LoginName name, String password) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.command("ID (\"name\" \"Phone\")").orThrow();
            return client.login(name.value(), password).isOk();
        }
    }

    private List<String> command(String... words) {
        return Commands.run(
                0,
                Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }

    private AddAppPassword appPassword() {
        return new AddAppPassword(
                ada, "phone", Optional.empty(), List.of(), false, false, false, Optional.empty());
    }

    private ShareMailbox share(LoginName owner, String with, String rights) {
        return new ShareMailbox(
                owner,
                SENT,
                new Grantee(with),
                new RightLetters(rights),
                Optional.of(Secret.of(Commands.PASSWORD)));
    }

    private String code(Seed seed, int seconds) {
        return OneTimeCode.at(
                OneTimeCode.parseSeed(seed.value()), Instant.now().plusSeconds(seconds));
    }

    @Test
    void aSecondFactorIsOnOnlyAfterACodeAndThePassword() {
        Acting user = operator.asUser(ada.value());
        BeginSecondFactor.Begun begun = user.run(new BeginSecondFactor(ada));
        Seed seed = begun.seed();
        assertTrue(TextForms.format(begun.uri()).contains("secret=" + seed.value()));
        user.refused(MailError.PERMISSION_DENIED, new SetSecondFactor(ada, Switch.ON, true));
        user.refused(MailError.INVALID, new ConfirmSecondFactor(ada, seed, "12345", PASSWORD));
        user.refused(
                MailError.INVALID,
                new ConfirmSecondFactor(ada, seed, code(seed, 0), Optional.empty()));
        user.refused(
                MailError.PERMISSION_DENIED,
                new ConfirmSecondFactor(ada, seed, code(seed, 0), Optional.of(Secret.of("wrong"))));
        assertEquals(List.of("off"), command("second-factor", "show", ada.value()));

        var confirm = new ConfirmSecondFactor(ada, seed, code(seed, 0), PASSWORD);
        user.run(confirm);
        user.run(confirm);
        assertEquals(
                "{\"required\":true,\"codes\":true,\"recoveryCodes\":0}",
                support.json(new ShowSecondFactor(ada)));
        assertFalse(logsIn(ada, Commands.PASSWORD));
        user.refused(MailError.INVALID, new RemoveSecondFactor(ada, Optional.empty()));
        user.run(
                new RemoveSecondFactor(
                        ada, Optional.of(Secret.of(Commands.PASSWORD + code(seed, 30)))));
        assertTrue(logsIn(ada, Commands.PASSWORD));
    }

    @Test
    void supportResetsASecondFactorButGetsNoWayToTheMail() {
        var seed = new Seed(command("second-factor", "begin", ada.value()).getFirst());
        command("second-factor", "confirm", ada.value(), seed.value(), code(seed, 0));
        assertEquals("{}", support.json(new RemoveSecondFactor(ada, Optional.empty())));
        assertTrue(logsIn(ada, Commands.PASSWORD));

        var name = new ScriptName("a");
        Stream.<Operation<?, ?>>of(
                        appPassword(),
                        new BeginSecondFactor(ada),
                        new SetSecondFactor(ada, Switch.ON, true),
                        new ConfirmSecondFactor(ada, seed, code(seed, 0), PASSWORD),
                        share(ada, colleague.value(), "lr"),
                        new RenameMailbox(ada, MailboxName.INBOX, new MailboxName("Sent/all")),
                        new SetMailboxUse(ada, SENT, SpecialUse.TRASH),
                        new CreateMailbox(ada, new MailboxName("Sent/new")),
                        new GetScript(ada, name),
                        new PutScript(ada, name, new ScriptText("keep;"), Optional.empty()),
                        new ActivateScript(ada, name, Optional.empty()),
                        new ShowAbsence(ada),
                        new ListRules(ada),
                        forwarding())
                .forEach(it -> support.refused(MailError.PERMISSION_DENIED, it));
    }

    private AddRule forwarding() {
        return new AddRule(
                ada,
                Rule.Part.TO,
                Rule.Match.CONTAINS,
                "@",
                Optional.empty(),
                false,
                false,
                false,
                Optional.of("desk@a.example"),
                Optional.empty());
    }

    @Test
    void withoutARelayNoRuleForwards() {
        assertTrue(operator.refused(MailError.CANNOT, forwarding()).contains("culver.lmtp.relay"));
        assertFalse(operator.run(new ShowAbsence(ada)).relay());
    }

    @Test
    void loginsHaveDevices() {
        String password = TextForms.format(operator.run(appPassword()).password());
        assertTrue(logsIn(ada, password));
        assertFalse(logsIn(ada, "wrong"));
        eventually(() -> support.run(new ListLogins(ada)).logins().size() == 2);

        List<Device> devices = support.run(new ListLogins(ada)).devices();
        assertEquals(
                List.of(List.of("name=Phone", Optional.of("phone"), "127.0.0.1", 1L)),
                devices.stream()
                        .map(it ->
                                List.<Object>of(
                                        it.program(), it.appPassword(), it.address(), it.logins()))
                        .toList());
        support.run(new RevokeAppPassword(ada, "phone"));
        assertFalse(logsIn(ada, password));
    }

    @Test
    void loginsHaveAlarms() {
        AccountService service = server.node().orElseThrow().core().accounts();
        var identity = new Identity(service.accounts().find(ada), ada, Identity.PASSWORD);
        for (int i = 1; i <= LoginHistoryLimits.ALARMING_GUESSES; i++) {
            LoginRequest guess = loginFrom("192.0.2." + i);
            assertThrows(
                    MailException.class,
                    () ->
                            service.loginHistory()
                                    .record(
                                            guess,
                                            _ -> {
                                                throw new MailException(
                                                        MailError.AUTHENTICATION_FAILED,
                                                        "Wrong password");
                                            }));
            int count = i;
            eventually(() -> operator.run(new ListLogins(ada)).logins().size() == count);
        }
        service.loginHistory().record(loginFrom("198.51.100.1"), _ -> identity);

        eventually(() -> !support.run(new ListLogins(ada)).alarms().isEmpty());
        ListLogins.Alarm alarm = support.run(new ListLogins(ada)).alarms().getFirst();
        assertEquals(
                new ListLogins.Alarm(
                        1,
                        alarm.time(),
                        LoginAlarm.Kind.LOGIN_AFTER_GUESSES,
                        "198.51.100.1",
                        Optional.empty(),
                        20,
                        Optional.empty()),
                alarm);
    }

    private LoginRequest loginFrom(String address) {
        return new LoginRequest(
                Credential.password(ada, Secret.of("any")),
                Optional.empty(),
                new LoginClient(InetAddress.ofLiteral(address), "PLAIN", "TLS", ""));
    }

    @Test
    void callersSeeAndEndOnlyTheirSessions() {
        Acting user = operator.asUser(ada.value());
        try (ImapClient _ = Commands.logIn(server, ada.value());
                ImapClient _ = Commands.logIn(server, ada.value());
                ImapClient _ = Commands.logIn(server, colleague.value());
                ImapClient _ = Commands.logIn(server, stranger.value())) {
            eventually(() -> sessions(operator).size() == 4);
            assertEquals(List.of(ada, ada), accounts(user));
            assertEquals(Set.of(ada, colleague), Set.copyOf(accounts(support)));
            assertEquals(3, accounts(support).size());

            var own = new AccountOrSession(ada.value());
            for (ListSessions.Session it : sessions(operator)) {
                assertEquals(
                        it.account().equals(ada) ? 1 : 0,
                        user.run(new EndSessions(own, Optional.of(it.id()))).sessions());
            }
            eventually(() -> sessions(operator).size() == 2);
        }
    }

    /** Reads pages of one. */
    private List<ListSessions.Session> sessions(Acting caller) {
        return Pages.joined(new ListSessions(Optional.empty(), FIRST, Optional.of(1)), caller::run)
                .sessions();
    }

    private List<LoginName> accounts(Acting caller) {
        return sessions(caller).stream().map(ListSessions.Session::account).toList();
    }

    @Test
    void limitsAreThoseOfTheCallersDomain() {
        var other = new LoginName("guessed@b.example");
        for (LoginName name : List.of(ada, other)) {
            assertFalse(logsIn(name, "one") || logsIn(name, "two"));
        }
        assertTrue(operator.json(new ListHeldLogins()).contains(other.value()));
        List<Optional<LoginName>> held =
                support.run(new ListHeldLogins()).held().stream()
                        .map(ListHeldLogins.Held::account)
                        .toList();
        assertTrue(held.contains(Optional.of(ada)));
        assertTrue(
                held.stream().allMatch(it -> it.orElseThrow().value().endsWith("@a.example")),
                held::toString);
        support.refused(
                MailError.NO_SUCH_ACCOUNT, new ReleaseLogins(new UserOrAddress(other.value())));
        support.refused(
                MailError.PERMISSION_DENIED, new ReleaseLogins(new UserOrAddress("127.0.0.1")));
        assertTrue(support.run(new ReleaseLogins(new UserOrAddress(ada.value()))).released());
    }

    /** Other tests would wait for the wrong passwords of this one. */
    @AfterEach
    void release() {
        operator.run(new ReleaseLogins(new UserOrAddress("127.0.0.1")));
    }

    @Test
    void mailboxesAreCreatedRenamedListedAndDeleted() {
        String name = ada.value();
        command("mailbox", "create", name, "Work/Old");
        operator.refused(
                MailError.ALREADY_EXISTS, new CreateMailbox(ada, new MailboxName("Work/Old")));
        try (ImapClient imap = Commands.logIn(server, name)) {
            imap.append("Work/Old", "A: b\r\n\r\n".getBytes(StandardCharsets.UTF_8)).orThrow();
            command("mailbox", "rename", name, "Work", "Play");
            assertEquals(1, imap.command("LSUB \"\" Play/Old").orThrow().untagged().size());
            assertEquals(0, imap.command("LSUB \"\" Work*").orThrow().untagged().size());

            List<String> lines = command("mailbox", "list", name);
            assertTrue(
                    lines.containsAll(
                            List.of(
                                    "Play/Old: 1 messages, 1 unseen, 8 octets",
                                    "Sent: 0 messages, 0 unseen, 0 octets, \\Sent")),
                    lines::toString);
            assertEquals(lines.size(), command("mailbox", "list", name, "--json").size());
            assertEquals(
                    support.run(new ListMailboxes(ada, FIRST, ALL)),
                    Pages.joined(new ListMailboxes(ada, FIRST, Optional.of(2)), support::run));

            operator.refused(
                    MailError.HAS_CHILDREN, new DeleteMailbox(ada, new MailboxName("Play"), true));
            Commands.refuses(
                    "has 1 messages", "mailbox", "delete", name, "Play/Old", "--data=" + data);
            command("mailbox", "delete", name, "Play/Old", "--with-messages");
            assertEquals(0, imap.command("LSUB \"\" Play/Old").orThrow().untagged().size());
            assertFalse(imap.command("SELECT Play/Old").isOk());
        }
    }

    @Test
    void anAdministratorSharesOnlyWithinTheDomain() {
        administrator.run(share(ada, colleague.value(), "lr"));
        administrator.run(share(ada, "$staff@a.example", "lr"));
        administrator.refused(MailError.PERMISSION_DENIED, share(ada, "anyone", "lr"));
        for (String foreign :
                List.of("$staff@b.example", "$staff", "-" + stranger, "nobody@a.example")) {
            administrator.refused(MailError.NO_SUCH_ACCOUNT, share(ada, foreign, "lr"));
        }
        assertEquals(
                administrator
                        .refused(MailError.NO_SUCH_ACCOUNT, share(ada, stranger.value(), "lr"))
                        .replace("stranger", "unknown"),
                administrator.refused(
                        MailError.NO_SUCH_ACCOUNT, share(ada, "unknown@b.example", "lr")));
        assertEquals(
                List.of(colleague + " lr", "$staff@a.example lr"),
                command("mailbox", "rights", ada.value(), "Sent"));
        Commands.output(
                2,
                "mailbox",
                "share",
                ada.value(),
                "Sent",
                "--with=anyone",
                "--rights=z",
                "--data=" + data);
    }

    @Test
    void aUserSharesAsBySetacl() {
        Acting user = operator.asUser(ada.value());
        user.run(share(ada, "nobody@a.example", "lr"));
        user.refused(MailError.PERMISSION_DENIED, share(ada, "anyone", "lr"));
        user.refused(MailError.PERMISSION_DENIED, share(ada, "$team", "lr"));
        user.refused(MailError.PERMISSION_DENIED, share(colleague, ada.value(), "lr"));
        command("group", "add", "team", ada.value());
        user.run(share(ada, "$team", "lr"));
        for (Share it : user.run(new ListShares(ada, FIRST, ALL)).given()) {
            user.run(
                    new ShareMailbox(
                            ada, it.mailbox(), it.with(), new RightLetters(""), Optional.empty()));
        }
        assertEquals(List.of(), command("mailbox", "rights", ada.value(), "Sent"));
    }

    @Test
    void sharesAreListedInBothDirectionsWithoutOtherDomains() {
        LoginName leaver = operator.addAccount("leaver@a.example");
        for (LoginName other : List.of(colleague, stranger, leaver)) {
            operator.run(share(other, ada.value(), "lrs"));
        }
        command("account", "delete", leaver.value());
        operator.run(share(ada, stranger.value(), "lr"));
        operator.run(share(ada, "-$all@b.example", "r"));
        command("mailbox", "share", colleague.value(), "INBOX", "--with=" + ada, "--rights=l");

        assertEquals(
                List.of(
                        "Sent: lr for stranger@b.example",
                        "Sent: r for -$all@b.example",
                        "INBOX: l from colleague@a.example",
                        "Sent: lrs from colleague@a.example",
                        "Sent: lrs from stranger@b.example"),
                command("mailbox", "shares", ada.value()));
        Acting user = operator.asUser(ada.value());
        assertEquals(
                operator.run(new ListShares(ada, FIRST, ALL)),
                Pages.joined(new ListShares(ada, FIRST, Optional.of(1)), user::run));

        List<ListShares.Listed> pages = new ArrayList<>();
        Pages.forEach(new ListShares(ada, FIRST, Optional.of(1)), support::run, pages::add);
        assertEquals(4, pages.size());
        assertFalse(pages.toString().contains("b.example"), pages::toString);
        assertFalse(support.json(new ShowMailboxRights(ada, SENT)).contains("b.example"));
    }
}
