package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.credential.OneTimeCode;
import io.culver.model.Secret;
import io.culver.node.frame.access.UseLoginLink;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.console.LateClock;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links, recovery codes, locking others out, and the second factor of administrators. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleLoginsTest {
    private final LateClock clock = new LateClock();
    private ServedApi api;
    private String root;
    private String panel;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                new ServedApi(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.console.address",
                                "https://mail.example",
                                "culver.console.administrators-need-second-factor",
                                true),
                        clock);
        root = api.administrator("root", false, false);
        panel =
                api.call(
                                root,
                                "administrator add",
                                "name",
                                "panel",
                                "domains",
                                List.of("a.example"),
                                "rights",
                                List.of("links"))
                        .ok()
                        .get("token")
                        .asString();
    }

    @AfterAll
    void stop() {
        api.close();
    }

    private String add(String name, String hash) {
        api.call(root, "account add", "account", name, "hash", hash).ok();
        return name;
    }

    private String link(String account) {
        return api.call(panel, "account login-link", "account", account)
                .ok()
                .get("link")
                .asString()
                .replace("https://mail.example", "");
    }

    private void assertRefused(String link) {
        assertSays(new Browser(api).post(link), "used already, or has expired");
    }

    @Test
    void aLinkWorksOnceAndBrieflyAndStandsInForNoPassword() {
        String ada = add("ada@a.example", "*");
        String bob = add("bob@a.example", ServedApi.HASH);
        assertEquals(403, api.call(root, "account login-link", "account", ada).status());
        assertEquals(
                404,
                api.call(panel, "account login-link", "account", add("zed@z.example", "*"))
                        .status());
        var browser = new Browser(api);
        String link = link(ada);
        browser.get(link);
        assertFalse(browser.isLoggedIn());
        assertEquals(401, api.call(link.replaceFirst(".*=", ""), "caller show").status());
        assertSays(browser.post(link), "Get mail back");
        assertRefused(link);
        assertSays(
                browser.get("/safety"),
                "Link for a login made",
                "by the administrator panel",
                "Logged in by a link");
        assertSays(
                browser.post("/app-passwords/add", "name", "One", "access", "full"),
                "A link gives no lasting access");

        String late = link(ada);
        clock.lag(Duration.ofMinutes(-6));
        assertRefused(late);

        browser.post(link(bob));
        assertEquals(
                400, browser.post("/app-passwords/add", "name", "One", "access", "full").status());
    }

    private String logInByLink(String maker, String account) {
        String link =
                api.call(maker, "account login-link", "account", account)
                        .ok()
                        .get("link")
                        .asString();
        return TextForms.format(
                api.run(new UseLoginLink(Secret.of(link.replaceFirst(".*=", "")))).token());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    account/app-password/add     | ,"name":"x"
                    account/password             | ,"password":"a long new secret"
                    account/consent/give         | ''
                    second-factor/remove         | ''
                    second-factor/recovery-codes | ''
                    second-factor/confirm        | ,"seed":"SEED","code":"CODE"
                    mailbox/share                | ,"mailbox":"INBOX","with":"x@a.example","rights":"lr"
                    mailbox/share                | ,"mailbox":"INBOX","with":"-x@a.example","rights":""
                    mailbox/create               | ,"mailbox":"New"
                    filter/add                   | ,"field":"from","match":"contains","value":"x","discard":true
                    sieve/put                    | ,"name":"x","script":"discard;"
                    sieve/activate               | ,"name":"x"
                    """)
    void aLinkGivesNoLastingAccess(String route, String template) {
        String seed = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
        String code = OneTimeCode.at(OneTimeCode.parseSeed(seed), clock.instant());
        String arguments = template.replace("SEED", seed).replace("CODE", code);
        for (String hash : List.of("*", ServedApi.HASH)) {
            String user = add(UUID.randomUUID() + "@a.example", hash);
            if (route.endsWith("remove")) {
                api.call(root, "account second-factor", "account", user, "state", "on").ok();
            }
            String answer =
                    api.post(
                                    logInByLink(panel, user),
                                    route,
                                    "{\"account\":\"%s\"%s}".formatted(user, arguments))
                            .body();
            assertTrue(
                    answer.matches(
                            "(?s).*(log in anew|log in yourself|presentPassword: missing|another system has).*"),
                    answer);
        }
    }

    @Test
    void aLoginByALinkStartsNoStoppedRulesAndEndsWithItsMaker() {
        String cy = add("cy@a.example", ServedApi.HASH);
        String maker =
                api.call(root, "administrator add", "name", "maker", "rights", List.of("links"))
                        .ok()
                        .get("token")
                        .asString();
        String login = logInByLink(maker, cy);
        api.call(login, "absence set", "account", cy, "state", "on", "text", "Away").ok();
        api.call(
                        login,
                        "filter add",
                        "account",
                        cy,
                        "field",
                        "from",
                        "match",
                        "contains",
                        "value",
                        "x",
                        "discard",
                        true,
                        "presentPassword",
                        ServedApi.PASSWORD)
                .ok();
        api.call(login, "sieve deactivate", "account", cy).ok();
        api.call(login, "absence set", "account", cy, "state", "on").ok();
        assertFalse(api.call(login, "filter list", "account", cy).ok().get("running").asBoolean());
        api.call(root, "sieve put", "account", cy, "name", "own", "script", "keep;").ok();
        api.call(root, "sieve activate", "account", cy, "name", "own").ok();
        assertEquals(403, api.call(login, "absence set", "account", cy, "state", "on").status());

        api.call(root, "administrator remove", "name", "maker").ok();
        assertEquals(401, api.call(login, "caller show").status());
    }

    @Test
    void oneButtonEndsAllOtherLoginsAndListsWhatIsLeft() {
        String eve = add("eve@a.example", ServedApi.HASH);
        api.call(root, "account app-password add", "account", eve, "name", "Stranger").ok();
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        eve,
                        "mailbox",
                        "INBOX",
                        "with",
                        "anyone",
                        "rights",
                        "lr")
                .ok();
        api.call(
                        root,
                        "sieve put",
                        "account",
                        eve,
                        "name",
                        "x",
                        "script",
                        "redirect \"thief@b.example\";")
                .ok();
        api.call(root, "sieve activate", "account", eve, "name", "x").ok();
        Browser own = Browser.of(api, eve);
        List<Browser> others = List.of(own.copy(), Browser.of(api, eve));
        String link = link(eve);
        try (ImapClient program = api.imap(eve)) {
            // A front end opens its stream to the node only after its first login.
            eventually(() ->
                    !api.call(root, "session list", "account", eve)
                            .ok()
                            .path("sessions")
                            .isEmpty());
            assertSays(
                    own.post("/safety/lock-out"),
                    "All other sessions have ended",
                    "App password Stranger",
                    "sends mail to thief@b.example",
                    "Inbox shared with everybody");
            assertTrue(program.read().text().startsWith("* BYE"));
        }
        others.forEach(it -> assertFalse(it.isLoggedIn()));
        assertRefused(link);
        api.call(root, "session end", "target", eve).ok();
        assertFalse(own.isLoggedIn());
    }

    @Test
    void administratorsNeedASecondFactorAndARecoveryCodeIsOneOnce() {
        String sam = add("sam@a.example", ServedApi.HASH);
        api.administrator(sam, false, false);
        Browser browser = Browser.of(api, sam);
        assertSays(browser.get("/accounts"), "You may not do that", "This login lacks your rights");
        assertEquals(403, new Browser(api).post("/login/token", "token", root).status());
        assertEquals(403, api.call(panel, "account login-link", "account", sam).status());

        api.call(root, "account second-factor", "account", sam, "state", "on", "codes", true).ok();
        String code =
                api.call(root, "second-factor recovery-codes", "account", sam)
                        .ok()
                        .at("/codes/3")
                        .asString();
        assertEquals(
                403,
                browser.post("/login", "name", sam, "password", "wrong", "code", code).status());
        assertSays(
                browser.post(
                        "/login",
                        "name",
                        sam,
                        "password",
                        ServedApi.PASSWORD,
                        "code",
                        code.toUpperCase(Locale.ROOT)),
                "Needs attention");
        assertSays(browser.get("/safety"), "Unused: 9");
        assertEquals(
                403,
                new Browser(api)
                        .post("/login", "name", sam, "password", ServedApi.PASSWORD, "code", code)
                        .status());
    }
}
