package io.culver.standalone.console;

import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.admin.account.ChangeAlias;
import io.culver.node.admin.account.ChangeQuota;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.admin.account.SetPassword;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.domain.AddDomain;
import io.culver.node.admin.listing.SetPerson;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.admin.login.ReleaseLogins;
import io.culver.node.admin.login.RenewRecoveryCodes;
import io.culver.node.admin.login.SetSecondFactor;
import io.culver.node.admin.login.UserOrAddress;
import io.culver.node.admin.mailbox.Grantee;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.AddRule;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.admin.sieve.RemoveRule;
import io.culver.node.admin.sieve.Rule;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.MakeLoginLink;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.mailbox.v1.AccountMovesGrpc;
import io.culver.proto.mailbox.v1.HoldAccountRequest;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The people of a small company, and what has happened to their mail within three hours. */
final class Office {
    static final String PASSWORD = "correct horse";
    static final Duration AGE = Duration.ofHours(3);

    /** Leaves an attribute, begins an element, and turns what follows around. */
    static final String MARKUP = "\"'><i id=injected>&amp;\u202e\u200fend";

    static final LoginName ADA = new LoginName("ada@example.org");
    static final LoginName BOB = new LoginName("bob@example.org");
    private static final LoginName GRACE = new LoginName("grace@example.org");
    private static final LoginName SAM = new LoginName("sam@example.org");
    private static final LoginName MOVING = new LoginName("moving@example.org");
    private static final LoginName MALLORY = new LoginName("\"'><i/id=injected>@markup.example");

    private static final List<String> SENDERS =
            List.of(
                    "Harbour Works <billing@harbour.example>",
                    "Paper & Ink <accounts@paper.example>",
                    "Northern Rail <tickets@rail.example>");

    private final CulverServer server;
    private final AdministrationClient operator;
    private final LateClock clock;
    private final Map<String, String> secrets = new HashMap<>();

    Office(CulverServer server, LateClock clock) {
        this.server = server;
        this.operator = server.administration().orElseThrow();
        this.clock = clock;
    }

    /** What the browser needs to log in, as variables of the environment. */
    Map<String, String> secrets() {
        return secrets;
    }

    void fill() throws IOException {
        addPeople();
        guess();
        String laptop = appPassword(ADA, "Laptop");
        String phone = appPassword(ADA, "Phone");
        secrets.put("IMAP_PASSWORD", laptop);
        secrets.put(
                "CONSOLE_SEED_URI",
                TextForms.format(
                        operator.run(new SetSecondFactor(ADA, Switch.ON, true))
                                .uri()
                                .orElseThrow()));
        clock.lag(Duration.ofHours(2));
        try (ImapClient client = logIn(ADA, laptop, "Desk Mail")) {
            add(client, "Invoices", "Invoice", 212);
            add(client, "Projects", "Draft", 31);
            add(client, "INBOX", "Delivery", 20);
        }
        clock.lag(Duration.ofHours(1));
        try (ImapClient client = logIn(ADA, phone, "Pocket Mail")) {
            empty(client, "Invoices");
            clock.lag(Duration.ofMinutes(40));
            run(client, "SELECT INBOX", "MOVE 1:14 Trash");
        }
        clock.lag(Duration.ofMinutes(20));
        try (ImapClient client = logIn(ADA, laptop, "Desk Mail")) {
            run(client, "SELECT Trash", "MOVE 1:2 Projects");
        }
        addTroubles();
        addLogins();
        addTeam();
        addIntruder();
        discardOffer();
        addMarkup();
        clock.lag(Duration.ZERO);
    }

    private void addPeople() {
        Optional<QuotaAmount> none = Optional.empty();
        operator.run(
                new AddDomain(
                        new DomainName("example.org"),
                        Optional.of("Example Engines"),
                        amount("1G"),
                        none,
                        none,
                        amount("5000"),
                        none));
        for (LoginName name : List.of(ADA, BOB, GRACE, SAM, MOVING)) {
            operator.run(AddAccounts.of(name, Secret.of(PASSWORD)));
        }
        // An operator cannot give such a name; LDAP and earlier versions can.
        server.node().orElseThrow().core().accounts().accounts().findOrAdd(MALLORY);
        operator.run(SetPassword.of(MALLORY, Secret.of(PASSWORD)));
        Map.of(ADA, "Ada King", BOB, "Bob Miller", GRACE, "Grace Lee")
                .forEach((name, person) -> operator.run(new SetPerson(name, person)));
        operator.run(new ChangeAlias(ADA, new LoginName("ada.king@example.org"), false));
        operator.run(
                new ShareMailbox(
                        BOB,
                        MailboxName.INBOX,
                        new Grantee(ADA.value()),
                        new RightLetters("lrs"),
                        Optional.empty()));
        operator.run(
                AddAdministrator.of(
                        SAM,
                        List.of(new DomainName("example.org")),
                        true,
                        false,
                        Optional.empty()));
        var chief =
                AddAdministrator.of(
                        new LoginName("chief"), List.of(), false, false, Optional.empty());
        secrets.put("CONSOLE_TOKEN", TextForms.format(operator.run(chief).token()));
    }

    /** Attempts of different programs are recorded at once. A released user does not wait. */
    private void guess() {
        for (int i = 0; i < LoginHistoryLimits.ALARMING_GUESSES; i++) {
            try (ImapClient guesser = connect()) {
                run(guesser, "ID (\"name\" \"Guesser " + i + "\")");
                guesser.login(GRACE.value(), "guess " + i);
            }
            operator.run(new ReleaseLogins(new UserOrAddress(GRACE.value())));
        }
    }

    /** Grace has no room, Bob has lost a folder, and one account is being moved. */
    private void addTroubles() {

        for (LoginName name : List.of(GRACE, BOB, MOVING)) {
            try (ImapClient client = logIn(name, PASSWORD, "Desk Mail")) {
                add(client, "INBOX", "Delivery", 10);
                add(client, "Orders", "Order", 5);
                empty(client, "Orders");
            }
        }
        operator.run(new ChangeQuota(GRACE, amount("2400"), Optional.empty(), Optional.empty()));
        AccountMovesGrpc.newBlockingStub(operator.channel())
                .holdAccount(HoldAccountRequest.newBuilder().setLogin(MOVING.value()).build());
    }

    /** Olivia has no password. The link has expired when the browser gets it. */
    private void addLogins() {
        server.node()
                .orElseThrow()
                .core()
                .accounts()
                .accounts()
                .findOrAdd(new LoginName("olivia@example.org"));
        secrets.put(
                "CONSOLE_OLD_LINK", TextForms.format(operator.run(new MakeLoginLink(BOB)).link()));
        secrets.put("CONSOLE_PANEL", tokenWith("panel", Right.LINKS));
        secrets.put("CONSOLE_COUNSEL", tokenWith("counsel", Right.HOLDS));
        secrets.put("CONSOLE_DEPUTY", tokenWith("deputy", Right.HOLDS));
    }

    private String tokenWith(String name, Right right) {
        var add =
                new AddAdministrator(
                        new LoginName(name),
                        List.of(),
                        false,
                        false,
                        Optional.empty(),
                        false,
                        List.of(right),
                        List.of());
        return TextForms.format(operator.run(add).token());
    }

    private LoginName addWithMail(String login, String folder) {
        var name = new LoginName(login);
        operator.run(AddAccounts.of(name, Secret.of(PASSWORD)));
        try (ImapClient client = logIn(name, PASSWORD, "Desk Mail")) {
            add(client, folder, "Request", 6);
        }
        return name;
    }

    private void shareInbox(LoginName owner, LoginName with) {
        operator.run(
                new ShareMailbox(
                        owner,
                        MailboxName.INBOX,
                        new Grantee(with.value()),
                        new RightLetters("lrswite"),
                        Optional.empty()));
    }

    private void addTeam() {
        shareInbox(
                addWithMail("team@example.org", "INBOX"), addWithMail("tess@example.org", "Lists"));
    }

    /** Somebody has left each kind of access in Victor's account. */
    private void addIntruder() {
        LoginName victor = addWithMail("victor@example.org", "INBOX");
        var script = new ScriptName("own");
        shareInbox(victor, SAM);
        var _ = appPassword(victor, "Stranger");
        operator.run(
                new PutScript(
                        victor,
                        script,
                        new ScriptText("redirect \"spy@example.net\";"),
                        Optional.empty()));
        operator.run(new ActivateScript(victor, script, Optional.empty()));
        var _ = addRule(victor, Optional.of("thief@example.net"));
        secrets.put(
                "CONSOLE_VICTOR_SEED_URI",
                TextForms.format(
                        operator.run(new SetSecondFactor(victor, Switch.ON, true))
                                .uri()
                                .orElseThrow()));
        secrets.put(
                "CONSOLE_RECOVERY_CODES",
                operator.run(new RenewRecoveryCodes(victor, Optional.empty())).codes().stream()
                        .map(TextForms::format)
                        .collect(Collectors.joining(" ")));
    }

    private String addRule(LoginName account, Optional<String> forward) {
        return operator.run(
                        new AddRule(
                                account,
                                Rule.Part.SUBJECT,
                                Rule.Match.CONTAINS,
                                "offer",
                                Optional.empty(),
                                false,
                                false,
                                forward.isEmpty(),
                                forward,
                                Optional.empty()))
                .id();
    }

    private void discardOffer() throws IOException {
        String rule = addRule(ADA, Optional.empty());
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.deliver(
                    ADA.value(),
                    utf8("From: " + SENDERS.get(1) + "\r\nSubject: Spring offer\r\n\r\nText\r\n"));
        }
        operator.run(new RemoveRule(ADA, rule));
    }

    /** Markup wherever a user, a sender or a program can write. */
    private void addMarkup() {
        secrets.put("CONSOLE_MARKUP", MARKUP);
        secrets.put("CONSOLE_MARKUP_USER", MALLORY.value());
        String folder = ImapClient.quoted(MARKUP);
        String encoded =
                "=?utf-8?B?"
                        + Base64.getEncoder().encodeToString(utf8(MARKUP + "\r\nnext line"))
                        + "?=";
        byte[] message =
                utf8(
                        "From: "
                                + encoded
                                + " <a@markup.example>\r\nSubject: "
                                + encoded
                                + "\r\n\r\nText\r\n");
        try (ImapClient client =
                logIn(MALLORY, appPassword(MALLORY, MARKUP), "\"'><i id=injected>&amp;")) {
            run(client, "ENABLE UTF8=ACCEPT", "CREATE " + folder);
            client.append(folder, message).orThrow();
            client.append(folder, message).orThrow();
            secrets.put(
                    "CONSOLE_MARKUP_TIME",
                    clock.instant().plusSeconds(60).truncatedTo(ChronoUnit.SECONDS).toString());
            clock.lag(Duration.ofMinutes(10));
            empty(client, folder);
        }
    }

    private static Optional<QuotaAmount> amount(String text) {
        return Optional.of(new QuotaAmount(text));
    }

    private String appPassword(LoginName account, String name) {
        var add =
                new AddAppPassword(
                        account,
                        name,
                        Optional.empty(),
                        List.of(),
                        false,
                        false,
                        false,
                        Optional.empty());
        return TextForms.format(operator.run(add).password());
    }

    private ImapClient connect() {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        return client;
    }

    ImapClient logIn(LoginName name, String password, String program) {
        ImapClient client = connect();
        run(
                client,
                "ID (\"name\" " + ImapClient.quoted(program) + ")",
                "AUTHENTICATE PLAIN "
                        + Base64.getEncoder().encodeToString(utf8("\0" + name + "\0" + password)));
        return client;
    }

    private void add(ImapClient client, String folder, String subject, int count) {
        if (!folder.equals("INBOX")) {
            run(client, "CREATE " + folder, "SUBSCRIBE " + folder);
        }
        for (int i = 1; i <= count; i++) {
            String message =
                    "From: %s\r\nSubject: %s %s\r\nMessage-ID: <%s-%s@example.net>\r\n\r\n%s\r\n"
                            .formatted(
                                    SENDERS.get(i % SENDERS.size()),
                                    subject,
                                    1000 + i,
                                    subject,
                                    i,
                                    "Text. ".repeat(20));
            client.append(folder, utf8(message)).orThrow();
        }
    }

    private static void empty(ImapClient client, String folder) {
        run(client, "SELECT " + folder, "STORE 1:* +FLAGS.SILENT (\\Deleted)", "CLOSE");
    }

    private static void run(ImapClient client, String... commands) {
        for (String command : commands) {
            client.command(command).orThrow();
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
