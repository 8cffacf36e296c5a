package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.nimbusds.jose.JOSEException;
import io.culver.model.LoginName;
import io.culver.node.frame.access.MakeLoginLink;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.log.AuditLine;
import io.culver.standalone.http.ScriptedProvider.Reply;
import io.culver.standalone.http.ServedApi.Answer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Providers that behave as the documentation of Entra ID, Google and Okta says. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleSignOnTest {
    private static final String ADDRESS = "https://mail.example";
    private static final String ADA = "ada@example.org";

    private final Logger audit = (Logger) LoggerFactory.getLogger(AuditLine.LOGGER);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private ScriptedProvider provider;
    private ServedApi api;
    private String root;

    @BeforeAll
    void start(@TempDir Path data) throws IOException, JOSEException {
        provider = new ScriptedProvider();
        api = serve(data, Map.of("culver.jmap.enabled", true, "culver.jmap.port", 0));
        root = api.administrator("root", false, false);
        add(ADA, "*");
        logged.start();
        audit.setLevel(Level.INFO);
        audit.addAppender(logged);
    }

    private ServedApi serve(Path data, Map<String, Object> more) throws IOException {
        String secret =
                Files.writeString(data.resolve("secret"), ScriptedProvider.SECRET).toString();
        Map<String, Object> keys = new HashMap<>(more);
        keys.put("culver.store", "memory");
        keys.put("culver.oidc.issuer", provider.issuer());
        keys.put("culver.oidc.audience", "culver");
        keys.put("culver.oidc.groups-claim", "groups");
        keys.put("culver.oidc.introspection", "always");
        keys.put("culver.oidc.client-id", "culver");
        keys.put("culver.oidc.client-secret-file", secret);
        keys.put("culver.console.address", ADDRESS);
        keys.put("culver.console.client-id", "console");
        keys.put("culver.console.client-secret-file", secret);
        return new ServedApi(data, keys);
    }

    @BeforeEach
    void reset() {
        provider.claims = verified(ADA);
        provider.replies = Map.of();
        synchronized (logged) {
            logged.list.clear();
        }
    }

    @AfterAll
    void stop() {
        audit.detachAppender(logged);
        audit.setLevel(null);
        api.close();
        provider.close();
    }

    private String add(String name, String hash) {
        api.call(root, "account add", "account", name, "hash", hash).ok();
        return name;
    }

    private static Map<String, Object> verified(String name) {
        return Map.of("email", name, "email_verified", true);
    }

    private static Map<String, Object> verified(String name, String claim, Object value) {
        return Map.of("email", name, "email_verified", true, claim, value);
    }

    private void reply(String path, int status, Map<String, ?> json) {
        provider.replies = Map.of(path, new Reply(status, json));
    }

    private Answer signOn() {
        return new Browser(api, provider::follow).get("/login/sso");
    }

    private void logInByToken() {
        String message = "auth=Bearer " + provider.token("culver", "") + "\1\1";
        byte[] octets = ("n,,\1" + message).getBytes(StandardCharsets.US_ASCII);
        try (var client =
                ImapClient.connect(api.server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.command("AUTHENTICATE OAUTHBEARER " + Base64.getEncoder().encodeToString(octets))
                    .orThrow();
        }
    }

    private void assertLogged(String... facts) {
        synchronized (logged) {
            List<String> lines =
                    logged.list.stream().map(it -> String.valueOf(it.getKeyValuePairs())).toList();
            assertTrue(
                    lines.stream().anyMatch(it -> Stream.of(facts).allMatch(it::contains)),
                    lines::toString);
        }
    }

    private void assertRefused(int status, String page, String log) {
        Answer answer = signOn();
        assertSays(answer, page);
        assertEquals(status, answer.status());
        assertLogged(log);
    }

    @Test
    void takesClaimsThatOnlyUserInfoHas() {
        reply("/userinfo", 200, verified(ADA, "sub", "1"));
        provider.claims = Map.of("email", ADA);
        assertEquals(200, signOn().status());
        provider.claims = Map.of("sub", ADA, "uid", "1", "scp", List.of("openid", "email"));
        logInByToken();
    }

    private void become(String name, Map<String, String> ids) {
        Map<String, Object> claims = new HashMap<>(verified(name, "groups", List.of()));
        claims.putAll(ids);
        provider.claims = claims;
    }

    @Test
    void aLaterUserWithTheNameIsRefusedUntilTheAccountIsRelinked() {
        String name = add("smith@example.org", "*");
        become(name, Map.of("sub", "first"));
        logInByToken();

        become(name, Map.of("sub", "second"));
        assertSays(signOn(), "had that name earlier");
        assertLogged("account relink");

        api.call(root, "account relink", "account", name).ok();
        assertEquals(200, signOn().status());
        assertSays(api.call(root, "account access-history", "account", name), "password_changed");
        become(name, Map.of("sub", "first"));
        assertSays(signOn(), "had that name earlier");
    }

    @Test
    void theAddressOfALeaverDoesNotOpenTheAccountOfAColleague() {
        String leaver = add("leaver@example.org", "*");
        String heir = add("heir@example.org", "*");
        api.call(root, "account delete", "account", leaver).ok();
        api.call(root, "account alias", "account", heir, "alias", leaver).ok();
        api.call(root, "account relink", "account", heir).ok();

        become(leaver, Map.of("sub", "newcomer"));
        assertSays(signOn(), "had that name earlier");
        become(heir, Map.of("sub", "heir"));
        logInByToken();
        become(leaver, Map.of("sub", "newcomer"));
        assertSays(signOn(), "had that name earlier");
        become(leaver, Map.of("sub", "heir"));
        logInByToken();
    }

    @Test
    void aRefusedLoginLinksNothing() {
        String name = add("resting@example.org", "*");
        api.call(root, "account disable", "account", name).ok();
        become(name, Map.of("sub", "stranger"));
        assertEquals(403, signOn().status());
        api.call(root, "account enable", "account", name).ok();

        become(name, Map.of("sub", "owner"));
        assertEquals(200, signOn().status());
    }

    @Test
    void entraIdHasAnotherSubjectForEachClient() {
        String name = add("jones@example.org", "*");
        provider.subjectType = "pairwise";
        try {
            become(name, Map.of("sub", "for the console"));
            assertEquals(200, signOn().status());
            become(name, Map.of("sub", "for IMAP", "oid", "first"));
            logInByToken();

            become(name, Map.of("sub", "another", "oid", "second"));
            assertSays(signOn(), "had that name earlier");
            become(name, Map.of("sub", "another"));
            assertSays(signOn(), "had that name earlier");
        } finally {
            provider.subjectType = "public";
            reset();
            var _ = signOn(); // reads the metadata again
        }
    }

    @Test
    void groupsThatWereLeftOutTakeNoFolderAndOpenNone() {
        String owner = add("owner@example.org", ServedApi.HASH);
        String bob = add("bob@example.org", ServedApi.HASH);
        share(owner, "Sent", "$staff");
        share(owner, "Drafts", bob);
        share(owner, "Drafts", "-$contractors");
        Map<String, Object> overage = verified(bob, "_claim_names", Map.of("groups", "src1"));

        assertEquals(List.of(), seenAfter(bob, overage));
        assertEquals(
                List.of("Sent", "Drafts"),
                seenAfter(bob, verified(bob, "groups", List.of("staff"))));
        assertEquals(List.of("Sent"), seenAfter(bob, overage));
        reply("/introspect", 200, Map.of("active", true, "hasgroups", true));
        assertEquals(List.of("Sent"), seenAfter(bob, verified(bob)));
        reply("/userinfo", 500, Map.of());
        assertEquals(List.of("Sent"), seenAfter(bob, verified(bob)));
        reply("/userinfo", 401, Map.of());
        assertEquals(200, signOn().status());
        assertEquals(List.of("Sent"), seenBy(bob));
        // A token that is not meant for UserInfo has the last word.
        assertEquals(List.of(), seenAfter(bob, verified(bob)));
        assertEquals(List.of("Drafts"), seenAfter(bob, verified(bob, "groups", List.of())));
    }

    private void share(String owner, String mailbox, String with) {
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        owner,
                        "mailbox",
                        mailbox,
                        "with",
                        with,
                        "rights",
                        "lr")
                .ok();
    }

    private List<String> seenAfter(String user, Map<String, Object> claims) {
        provider.claims = claims;
        logInByToken();
        return seenBy(user);
    }

    private List<String> seenBy(String user) {
        try (ImapClient client = api.imap(user)) {
            String listed = client.command("LIST \"\" \"Other Users/*\"").toString();
            return Stream.of("Sent", "Drafts").filter(listed::contains).toList();
        }
    }

    @Test
    void namesWhatIsWrongWithTheUser() {
        provider.claims = Map.of("email", ADA, "email_verified", false);
        assertRefused(403, "has not verified your e-mail address", "in the token (" + ADA);
        provider.claims = Map.of("email", "nobody@example.org");
        assertRefused(403, "has not verified your e-mail address", "in the token (nobody@");
        provider.claims = verified("nobody@example.org");
        assertRefused(403, "you have no account here", "has no account (nobody@");
        provider.claims = verified(add("gone@example.org", "*"));
        api.call(root, "account disable", "account", "gone@example.org").ok();
        assertRefused(403, "Your account is disabled", "disabled (gone@");
        provider.claims = Map.of();
        assertRefused(403, "has not sent your address", "no claim email");
        provider.claims = verified("a d a");
        assertRefused(403, "cannot be a login name", "is not a login name");
    }

    @Test
    void namesWhatIsWrongWithTheProvider() {
        provider.claims = verified(ADA, "aud", "shop");
        assertRefused(403, "a token that is not valid here", "audience");
        provider.claims = Map.of("email", ADA);
        reply("/userinfo", 200, verified(ADA, "sub", "2"));
        assertRefused(403, "two different users", "another user");
        reply("/userinfo", 500, Map.of());
        assertRefused(503, "has answered with an error", "responds with an error");
        reply("/token", 401, Map.of("error", "invalid_client", "error_description", "Expired"));
        assertRefused(503, "does not accept this server", "invalid_client Expired");
        reply("/token", 400, Map.of("error", "invalid_grant"));
        assertRefused(403, "it was used before", "invalid_grant");
        reply("/token", 503, Map.of());
        assertRefused(503, "does not answer", "/token responds 503");
    }

    @Test
    void logsTheWordsOfTheProvidersErrorButDoesNotShowThem() {
        String back = "/login/sso/back?error_description=Unassigned&error=";
        Answer denied = new Browser(api, _ -> back + "access_denied").get("/login/sso");
        assertSays(denied, "has denied you access");
        assertFalse(denied.body().contains("Unassigned"));
        assertLogged("access_denied Unassigned");
        assertSays(
                new Browser(api, _ -> back + "invalid_scope").get("/login/sso"), "with an error");
        assertSays(new Browser(api).get(back + "access_denied"), "not begun in this browser");
    }

    @Test
    void lastingAccessNeedsANewAuthentication() {
        var browser = new Browser(api, provider::follow);
        var _ = browser.get("/login/sso");
        assertSays(browser.get("/login/sso", "anew", "yes"), "authenticated you anew");
        assertLogged("no auth_time", "accept-provider-session");
        long now = Clock.systemUTC().instant().getEpochSecond();
        provider.claims = verified(ADA, "auth_time", now - 3600);
        assertSays(browser.get("/login/sso", "anew", "yes"), "authenticated you anew");
        assertEquals(403, addAppPassword(browser).status());

        provider.claims = verified(ADA, "auth_time", now);
        assertEquals(200, browser.get("/login/sso", "anew", "yes").status());
        assertSays(addAppPassword(browser), "This is the password for");
    }

    @Test
    void aSessionAtTheProviderSufficesIfConfigured(@TempDir Path data) throws IOException {
        Map<String, Object> keys =
                Map.of(
                        "culver.console.accept-provider-session",
                        true,
                        "culver.oidc.add-accounts",
                        true);
        try (ServedApi lenient = serve(data, keys)) {
            var browser = new Browser(lenient, provider::follow);
            assertEquals(200, browser.get("/login/sso").status());
            assertEquals(403, addAppPassword(browser).status());
            assertEquals(200, browser.get("/login/sso", "anew", "yes").status());
            assertSays(addAppPassword(browser), "This is the password for");

            assertSays(browser.get("/safety/lock-out/access"), "cannot be made to ask");
            assertSays(browser.post("/safety/lock-out"), "cannot be made to ask");
            assertEquals(200, new Browser(lenient, provider::follow).get("/login/sso").status());
        }
    }

    @Test
    void afterALockOutOnlyALaterAuthenticationCounts() {
        String cy = add("cy@example.org", "*");
        long before = Clock.systemUTC().instant().getEpochSecond();
        provider.claims = verified(cy, "auth_time", before);
        List<String> visited = new ArrayList<>();
        var intruder =
                new Browser(
                        api,
                        address -> {
                            visited.add(address);
                            return provider.follow(address);
                        });
        var own = new Browser(api, provider::follow);
        intruder.get("/login/sso");
        own.get("/login/sso");
        assertSays(own.get("/safety/lock-out"), "kept by the service for single sign-on");
        assertSays(own.post("/safety/lock-out"), "must log in anew at that service");

        // This provider ignores max_age, as if the intruder had removed it.
        visited.clear();
        assertSays(intruder.get("/login/sso"), "has not confirmed one", "Log in anew");
        assertEquals(
                List.of(false, true), visited.stream().map(it -> it.contains("max_age=")).toList());
        assertSays(intruder.get("/login/sso", "anew", "yes"), "has not confirmed one");

        provider.claims =
                verified(cy, "auth_time", Clock.systemUTC().instant().getEpochSecond() + 1);
        assertEquals(200, signOn().status());
        api.call(root, "account rename", "account", cy, "newName", "cyd@example.org").ok();
        provider.claims = verified("cyd@example.org", "auth_time", before);
        assertEquals(403, intruder.get("/login/sso").status());
        assertFalse(intruder.isLoggedIn());
    }

    @Test
    void aProviderIsAskedForTheTimeThatItHasLeftOut() {
        String dee = add("dee@example.org", "*");
        api.call(root, "account demand sign-on", "account", dee, "state", "on").ok();
        long later = Clock.systemUTC().instant().getEpochSecond() + 1;
        var browser =
                new Browser(
                        api,
                        address -> {
                            provider.claims =
                                    address.contains("max_age=")
                                            ? verified(dee, "auth_time", later)
                                            : verified(dee);
                            return provider.follow(address);
                        });
        assertTrue(browser.get("/login/sso", "next", "/filters").body().contains("url=/filters"));

        provider.claims = verified(dee);
        assertRefused(403, "the service cannot confirm it", "auth_time is missing");
        browser.post("/login/token", "token", root);
        browser.post(Browser.form(browser.get("/security", "account", dee), "Accept earlier ones"));
        assertEquals(200, signOn().status());
    }

    @Test
    void aProviderThatHasJustStoppedGetsNoBrowser() {
        assertEquals(200, signOn().status());
        reply("/.well-known/openid-configuration", 503, Map.of());
        Answer page = signOn();
        assertEquals(503, page.status());
        assertSays(page, "does not answer", "Login name");
        reply("/.well-known/openid-configuration", 429, Map.of());
        assertEquals(200, signOn().status());
    }

    /** Long addresses fill the cookie sooner. */
    @ParameterizedTest
    @CsvSource({"1, 8", "1900, 2"})
    void theLatestTabsEachEndTheirOwnLogin(int queryLength, int kept) {
        List<String> returns = new ArrayList<>();
        var browser =
                new Browser(
                        api,
                        address -> {
                            returns.add(provider.follow(address));
                            return "/login";
                        });
        String next = "/timeline?q=" + "x".repeat(queryLength);
        for (int tab = 0; tab <= kept; tab++) {
            browser.get("/login/sso", "next", next + tab);
        }

        assertSays(browser.get(returns.getFirst()), "not begun in this browser");
        for (int tab = 1; tab <= kept; tab++) {
            assertTrue(browser.get(returns.get(tab)).body().contains("url=" + next + tab));
            assertEquals(403, browser.get(returns.get(tab)).status());
        }
        assertTrue(browser.isLoggedIn());
    }

    private static Answer addAppPassword(Browser browser) {
        return browser.post(
                "/app-passwords/add", "account", ADA, "name", "phone", "access", "full");
    }

    @Test
    void theAuditLogNamesWhomALinkOrAProviderLogsIn() {
        String link = TextForms.format(api.run(new MakeLoginLink(new LoginName(ADA))).link());
        assertEquals(200, new Browser(api).post(link.replace(ADDRESS, "")).status());
        assertLogged("log-in-by-link", "user.target.name=\"" + ADA);
        assertEquals(200, signOn().status());
        assertLogged("log-in-by-single-sign-on", "user.target.name=\"" + ADA);
    }

    /** RFC 9728 §3.3, §5.1 */
    @Test
    void theChallengeOfJmapLeadsToTheIssuer() {
        URI session = new JmapUser(api, ADA, "").request("/.well-known/jmap").build().uri();
        URI named = session.resolve("oauth-protected-resource/.well-known/jmap");
        var refusal =
                api.send(HttpRequest.newBuilder(session), HttpResponse.BodyHandlers.discarding());
        assertEquals(
                "Bearer realm=\"JMAP\", resource_metadata=\"" + named + "\"",
                refusal.headers().allValues("WWW-Authenticate").getLast());
        JsonNode metadata = api.send(HttpRequest.newBuilder(named)).ok();
        assertEquals(session.toString(), metadata.path("resource").asString());
        assertEquals(provider.issuer(), metadata.at("/authorization_servers/0").asString());
        assertEquals(404, api.send(HttpRequest.newBuilder(session.resolve("webfinger"))).status());
    }
}
