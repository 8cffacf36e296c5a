package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountService;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.node.frame.access.MakeLoginLink;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An account that uses each feature with a word of its own, in a domain of its own. */
final class MarkedAccount {
    static final String DOMAIN = word("domain") + ".example";
    static final String NAME = word("login") + "@" + DOMAIN;
    static final String GROUP = word("group") + "@" + DOMAIN;

    /** Of the login that raises an alarm. */
    static final String ADDRESS = "192.0.2.1";

    /** Of another domain. A guest of the account. */
    static final String NEIGHBOUR = "bob@example.org";

    /** The words that a move carries. */
    static final List<String> CARRIED =
            words(
                    "domain login alias person device program folder keyword annotation subject body expunged script undelivered absence signature forward");

    /** The words that it does not. */
    static final List<String> LEFT = words("formername push brand receiver group");

    /** All that it has got. */
    final List<String> messages = new ArrayList<>();

    private final ServedApi api;
    private final String root;
    private final JmapUser user;

    MarkedAccount(ServedApi api, PushService pushes) throws Exception {
        this.api = api;
        root = api.administrator("root", false, false);
        addWithDomain();
        user = logIn(NAME);
        setUp();
        useImap();
        call("mailbox sender", "account", NAME, "user", NEIGHBOUR);
        useFilters();
        useJmap(pushes);
        useConsole();
        raiseAlarm();
    }

    static String word(String feature) {
        return "qz" + feature + "zq";
    }

    private static List<String> words(String features) {
        return Stream.of(features.split(" ", -1)).map(MarkedAccount::word).toList();
    }

    /** Runs a command as an administrator of all domains, and awaits its task. */
    JsonNode call(String command, Object... arguments) {
        JsonNode result = api.awaited(root, api.call(root, command, arguments)).ok();
        assertNotEquals("failed", result.path("state").asString(), result::toString);
        return result;
    }

    private JmapUser logIn(String name) {
        JsonNode accounts = new JmapUser(api, name, "").session().path("primaryAccounts");
        return new JmapUser(api, name, accounts.iterator().next().asString());
    }

    private void addWithDomain() {
        String formerName = word("formername") + "@" + DOMAIN;
        call("domain add", "domain", DOMAIN, "storage", "1G");
        call("domain brand", "domain", DOMAIN, "name", word("brand"));
        call("receiver add", "name", word("receiver"), "domain", DOMAIN);
        call("receiver add", "name", "messages");
        call("receiver add", "name", "accounts", "kinds", List.of("account"));
        call("account add", "account", NEIGHBOUR, "hash", ServedApi.HASH);
        call("account add", "account", formerName, "hash", ServedApi.HASH);
        call("account person", "account", formerName, "person", word("person"));
        call("account rename", "account", formerName, "newName", NAME);
    }

    private void setUp() {
        call("account alias", "account", NAME, "alias", word("alias") + "@" + DOMAIN);
        call("account app-password add", "account", NAME, "name", word("device"));
        call("account retention", "account", NAME, "period", "20d");
        call("account expiry", "account", NAME, "trash", "30d");
        call("account resync", "account", NAME);
        call("group add", "group", GROUP, "user", NAME);
    }

    private void useImap() {
        try (var client =
                ImapClient.connect(api.server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.command("ID (\"name\" \"" + word("program") + "\")").orThrow();
            client.login(NAME, ServedApi.PASSWORD).orThrow();
            client.command("CREATE " + word("folder")).orThrow();
        }
        append("INBOX", "Subject: " + word("expunged") + "\n\nGone\n");
        append(
                "INBOX",
                "Subject: %s\nMessage-ID: <a@b>\nIn-Reply-To: <c@d>\n\n%s"
                        .formatted(word("subject"), (word("body") + "\n").repeat(20_000)));
        user.imap(
                "SELECT INBOX",
                "STORE 2 +FLAGS (" + word("keyword") + ")",
                "STORE 1 +FLAGS (\\Deleted)",
                "EXPUNGE",
                "SETMETADATA INBOX (/private/comment \"" + word("annotation") + "\")",
                "SETACL INBOX " + NEIGHBOUR + " lr");
    }

    private String append(String mailbox, String message) {
        messages.add(message.replace("\n", "\r\n"));
        return user.append(mailbox, message);
    }

    private void useFilters() throws IOException {
        call("absence set", "account", NAME, "state", "on", "text", word("absence"));
        String script =
                "if false { redirect \"%s@example.net\"; } discard;".formatted(word("forward"));
        call("sieve put", "account", NAME, "name", word("script"), "script", script);
        call("sieve activate", "account", NAME, "name", word("script"));
        try (var mta = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            mta.greet();
            String message = "Subject: " + word("undelivered") + "\r\n\r\n";
            assertTrue(
                    mta.deliver(NAME, message.getBytes(StandardCharsets.UTF_8)).startsWith("250"));
        }
        Eventually.eventually(
                () -> call("message undelivered", "account", NAME).toString().contains("discard"));
    }

    private void useJmap(PushService pushes) throws Exception {
        String identity = user.call("Identity/get", "").at("/list/0/id").asString();
        assertEquals(
                "",
                user.update("Identity", identity, "textSignature: '" + word("signature") + "'"));
        String draft = append("Drafts", "From: " + NAME + "\nTo: eve@example.net\n\nText\n");
        user.create(
                "EmailSubmission", "identityId: '%s', emailId: '%s'".formatted(identity, draft));
        user.upload("It is encrypted, so only its row can be found.");
        subscribe(user, word("push"), pushes);
        subscribe(logIn(NEIGHBOUR), "guest", pushes);
    }

    private static void subscribe(JmapUser who, String path, PushService service) throws Exception {
        String id =
                who.create(
                        "PushSubscription",
                        "deviceClientId: '%s', url: '%s/%s', %s"
                                .formatted(word("phone"), service.origin(), path, service.keys()));
        JsonNode push;
        do {
            push = service.decrypt(service.pushes.take());
        } while (!push.has("verificationCode"));
        assertEquals(
                "",
                who.update(
                        "PushSubscription",
                        id,
                        "verificationCode: " + push.path("verificationCode")));
    }

    private void useConsole() {
        String own = api.logIn(NAME, ServedApi.PASSWORD);
        api.awaited(
                        own,
                        api.call(
                                own,
                                "account restore",
                                "account",
                                NAME,
                                "at",
                                Instant.now().toString(),
                                "mailbox",
                                "Drafts",
                                "into",
                                "Restored"))
                .ok();
        messages.add(messages.getLast()); // the restored draft
        call("account pack", "account", NAME);
        api.run(new MakeLoginLink(new LoginName(NAME)));
        call("account demand password", "account", NAME, "state", "on");
        call("support add", "domain", DOMAIN, "account", NAME);
    }

    /** Records guesses directly, as real ones would be delayed for minutes. */
    private void raiseAlarm() {
        AccountService accounts = api.server.node().orElseThrow().core().accounts();
        LoginHistory history = accounts.loginHistory();
        Function<LoginRequest, Identity> wrong =
                _ -> {
                    throw new MailException(MailError.AUTHENTICATION_FAILED, "Wrong password");
                };
        var request =
                new LoginRequest(
                        Credential.password(new LoginName(NAME), Secret.of(ServedApi.PASSWORD)),
                        Optional.empty(),
                        new LoginClient(InetAddress.ofLiteral(ADDRESS), "PLAIN", "TLS", ""));
        for (int i = 0; i < LoginHistoryLimits.ALARMING_GUESSES; i++) {
            assertThrows(MailException.class, () -> history.record(request, wrong));
        }
        history.flush();
        AccountId id = accounts.accounts().names().entry(new LoginName(NAME)).account();
        Eventually.eventually(() ->
                history.list(id).stream()
                        .anyMatch(it ->
                                !it.isSuccess()
                                        && it.count() == LoginHistoryLimits.ALARMING_GUESSES));
        history.record(request, accounts.authenticator()::authenticate);
        Eventually.eventually(() -> call("account alarms").toString().contains(NAME));
    }
}
