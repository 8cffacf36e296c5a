package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static io.culver.standalone.http.ServedApi.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.limits.GroupLimits;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.standalone.server.AuthClient;
import io.culver.standalone.server.LookupClient;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Addresses of groups and suspended domains, at each port of one server. */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GroupsAndSuspensionsTest {
    private ServedApi api;
    private String root;
    private LookupClient postfix;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        Map<String, Object> keys =
                new HashMap<>(Map.of("culver.warm-up", false, "culver.quota.storage", "1M"));
        for (String service : List.of("lmtp", "lookup", "auth", "pop3", "sieve")) {
            keys.put("culver." + service + ".enabled", true);
            keys.put("culver." + service + ".port", 0);
        }
        api = JmapUser.serve(data, keys);
        root = api.administrator("root", false, false);
        postfix = new LookupClient(api.server.lookup().orElseThrow());
    }

    @AfterAll
    void stop() throws IOException {
        postfix.close();
        api.close();
    }

    private void run(String command, Object... arguments) {
        api.call(root, command, arguments).ok();
    }

    /** Adds the domain, and returns the name of its account. */
    private String adaOf(String domain) {
        run("domain add", "domain", domain);
        return add("ada@" + domain);
    }

    private String add(String name) {
        run("account add", "account", name, "hash", ServedApi.HASH);
        return name;
    }

    private Browser browser(String token) {
        var browser = new Browser(api);
        browser.post("/login/token", "token", token);
        return browser;
    }

    private void assertRecipient(int code, String address) throws IOException {
        try (var lmtp = new LmtpClient(api.server.lmtp().orElseThrow().address())) {
            lmtp.greet();
            lmtp.play("C: MAIL FROM:<>\nS: 250\nC: RCPT TO:<%s>\nS: %s".formatted(address, code));
        }
    }

    private boolean logsInAtTheMta(String user) throws IOException {
        try (var mta = new AuthClient(api.server.auth().orElseThrow(), 2)) {
            return mta.ask(AuthClient.plain(1, "127.0.0.1", user, PASSWORD)).startsWith("OK");
        }
    }

    private static void awaitEnd(Pop3Client client) throws IOException {
        String line;
        do {
            line = client.reply();
        } while (!line.equals(Pop3Client.CLOSED));
    }

    private BufferedReader manageSieve(String user) throws IOException {
        InetSocketAddress address = api.server.scripts().orElseThrow();
        var socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(60_000);
        byte[] plain = ("\0" + user + "\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        String login =
                "AUTHENTICATE \"PLAIN\" \"" + Base64.getEncoder().encodeToString(plain) + "\"\r\n";
        socket.getOutputStream().write(login.getBytes(StandardCharsets.UTF_8));
        var replies =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        assertEquals(2, replies.lines().filter(it -> it.startsWith("OK")).limit(2).count());
        return replies;
    }

    @Test
    void aSuspensionEndsAllSessionsOfItsDomainOnly() throws IOException {
        String ada = adaOf("late.example");
        run("account alias", "account", ada, "alias", "king@good.example");
        var jmap = new JmapUser(api, ada, "");
        jmap.session();
        Browser console = Browser.of(api, ada);
        try (ImapClient imap = api.imap(ada);
                ImapClient neighbour = api.imap(adaOf("good.example"));
                Pop3Client pop3 =
                        Pop3Client.connect(api.server.pop3().orElseThrow().address())
                                .logIn(ada, PASSWORD);
                BufferedReader sieve = manageSieve(ada)) {
            assertSays(
                    browser(root)
                            .post("/domains/suspend", "domain", "late.example", "confirmed", "yes"),
                    "This domain is suspended");

            assertSays(browser(root).get("/account", "account", ada), "This domain is suspended");
            assertTrue(imap.read().text().contains("BYE"));
            awaitEnd(pop3);
            assertTrue(sieve.lines().anyMatch(it -> it.startsWith("BYE")));
            Eventually.eventually(
                    () -> api.send(jmap.request("/.well-known/jmap")).status() == 401);
            assertFalse(console.isLoggedIn());
            assertFalse(logsInAtTheMta("king@good.example"));
            neighbour.command("SELECT INBOX").orThrow();
        }
        browser(root).post("/domains/resume", "domain", "late.example");
        assertTrue(logsInAtTheMta(ada));
        api.imap(ada).close();
        assertSays(
                api.call(root, "domain audit", "domain", "late.example"),
                "suspend-domain",
                "resume-domain");
    }

    @Test
    void theMailOfASuspendedDomainIsAccepted() throws IOException {
        String ada = adaOf("wait.example");
        String bob = add("bob@open.example");
        run("account alias", "account", ada, "alias", "ada@open.example");
        run("account alias", "account", bob, "alias", "@wait.example");
        run("domain suspend", "domain", "wait.example");

        for (String address : List.of(ada, "ada+x@open.example", "any@wait.example")) {
            assertEquals("OK " + address, postfix.find("recipients", address));
            assertEquals("action=DUNNO", postfix.policy(address, "2000000"));
            assertRecipient(250, address);
        }
        assertTrue(postfix.find("senders", ada).startsWith("TEMP"));
        assertRecipient(250, bob);
    }

    @Test
    void onlyTheProviderEndsASuspension() {
        String ada = adaOf("debt.example");
        String panel = api.administrator("debtor", false, false, "debt.example", "way.example");
        run("domain suspend", "domain", "debt.example");

        assertEquals(403, api.call(panel, "domain resume", "domain", "debt.example").status());
        assertEquals(
                403,
                api.call(panel, "account rename", "account", ada, "newName", "ada@way.example")
                        .status());
        assertSays(
                browser(panel).get("/domains/show", "domain", "debt.example"),
                "Only your provider");
        assertEquals(409, api.call(root, "domain remove", "domain", "debt.example").status());
        assertEquals(404, api.call(root, "domain suspend", "domain", "dept.example").status());
    }

    @Test
    void theNextHolderOfADomainInheritsNothing() throws IOException {
        run("domain add", "domain", "sold.example");
        run("group add", "group", "sellers", "user", add("ada@seller.example"));
        run("group address add", "group", "sellers", "address", "info@sold.example");
        run("domain suspend", "domain", "sold.example");
        run("domain remove", "domain", "sold.example");

        assertRecipient(550, "info@sold.example");
        assertRecipient(250, adaOf("sold.example"));
    }

    @Test
    void saysWhoHasAnAddressWithinTheCallersDomains() {
        String ada = adaOf("shop.example");
        String bob = add("bob@shop.example");
        String panel = api.administrator("shop", false, false, "shop.example");
        Browser console = browser(panel);
        run("account alias", "account", ada, "alias", "info@shop.example");
        for (String group : List.of("team@shop.example", "secret@far.example")) {
            run("group add", "group", group, "user", ada);
        }
        console.post(
                "/groups/add-address",
                "group",
                "team@shop.example",
                "address",
                "sales@shop.example");
        run("group address add", "group", "secret@far.example", "address", "abuse@shop.example");

        assertSays(
                api.call(panel, "account alias", "account", bob, "alias", "info@shop.example"),
                "taken by " + ada,
                "group address add");
        assertSays(
                console.post("/manage/alias", "account", bob, "alias", "info@shop.example"),
                ada,
                "give it to a group");
        assertSays(
                console.post("/manage/alias", "account", bob, "alias", "sales@shop.example"),
                "team@shop.example",
                "Open the group");
        ServedApi.Answer foreign =
                console.post("/manage/alias", "account", bob, "alias", "abuse@shop.example");
        assertEquals(409, foreign.status());
        assertFalse(foreign.body().contains("far.example"));
        assertEquals(
                409,
                api.call(
                                panel,
                                "account add",
                                "account",
                                "sales@shop.example",
                                "hash",
                                ServedApi.HASH)
                        .status());
        assertEquals(
                409,
                api.call(panel, "group address add", "group", "team@shop.example", "address", ada)
                        .status());
    }

    private void join(String group, String user) {
        Accounts accounts = api.server.node().orElseThrow().core().accounts().accounts();
        accounts.groups()
                .add(new GroupName(group), accounts.findOrAdd(new LoginName(user)).login());
    }

    @Test
    void mailWaitsUnlessTheMtaExpandsTheAddress() throws IOException {
        String info = "info@club.example";
        join(info, "ada@club.example");
        join(info, "bob,eve@club.example");
        run("group address add", "group", info, "address", info);

        assertEquals("OK ada@club.example,\"bob,eve\"@club.example", postfix.find("groups", info));
        for (String other :
                List.of("ada@club.example", "@club.example", "club.example", "info", "")) {
            assertEquals("NOTFOUND ", postfix.find("groups", other));
        }
        assertEquals("NOTFOUND ", postfix.find("senders", info));
        assertEquals("action=DUNNO", postfix.policy(info, "1"));
        assertTrue(postfix.find("recipients", info).startsWith("TEMP"));
        assertRecipient(451, info);
    }

    @Test
    void keepsToTheLimitsOfPostfix() throws IOException {
        for (int i = 0; i < GroupLimits.MEMBERS; i++) {
            join("all", "x".repeat(100) + i + "@big.example");
        }
        run("group address add", "group", "all", "address", "all@big.example");
        assertTrue(postfix.find("groups", "all@big.example").startsWith("TEMP"));

        assertSays(
                api.call(root, "group add", "group", "all", "user", add("more@big.example")),
                "can have 1000 users");
        join("all", "more@big.example");
        assertSays(
                api.call(root, "group address add", "group", "all", "address", "we@big.example"),
                "can have 1000 users");
    }
}
