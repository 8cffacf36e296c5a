package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static io.culver.standalone.http.Browser.box;
import static io.culver.standalone.http.Browser.form;
import static io.culver.standalone.http.ServedApi.PASSWORD;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.console.frame.Route;
import io.culver.http.console.page.Pages;
import io.culver.model.LoginName;
import io.culver.node.frame.access.MakeLoginLink;
import io.culver.node.frame.api.TextForms;
import io.culver.standalone.http.ServedApi.Answer;
import java.io.IOException;
import java.nio.file.Path;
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
import tools.jackson.databind.JsonNode;

/** The ways to a new password: after an intruder, on demand, and after forgetting it. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NewPasswordTest {
    private static final String NEW = "nobody knows this walrus";
    private static final String ADDRESS = "https://mail.example";
    private static final String DEMAND = "Your administrator requires this";

    private ServedApi api;
    private String root;
    private JmapUser user;
    private String ada;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                JmapUser.serve(
                        data,
                        Map.of(
                                "culver.console.address",
                                ADDRESS,
                                "culver.console.password-help",
                                "mailto:desk@example.org"));
        root = api.administrator("root", false, false);
    }

    @BeforeEach
    void addUser() {
        user = JmapUser.add(api, root);
        ada = user.name();
    }

    @AfterAll
    void stop() {
        api.close();
    }

    private JsonNode call(String command, Object... more) {
        return callAs(root, command, more).ok();
    }

    private Answer callAs(String token, String command, Object... more) {
        return api.call(
                token,
                command,
                Stream.concat(Stream.of("account", ada), Stream.of(more)).toArray());
    }

    private static Answer change(Browser browser, Answer page, String present, String next) {
        return browser.post(
                form(page, "Change the password"),
                "present",
                present,
                "new",
                next,
                "repeated",
                next);
    }

    private Browser staff(String token) {
        var browser = new Browser(api);
        browser.post("/login/token", "token", token);
        return browser;
    }

    @Test
    void aStolenPasswordCannotBeChosenAgain() {
        String intruders = "the intruder chose this";
        String temporary = "only for this afternoon";
        call("account password", "password", intruders, "presentPassword", PASSWORD);
        call("account password", "password", temporary);
        call("account demand password", "state", "on");

        for (String stolen : List.of(PASSWORD, intruders)) {
            assertEquals(
                    400,
                    callAs(
                                    root,
                                    "account password",
                                    "password",
                                    stolen,
                                    "presentPassword",
                                    temporary)
                            .status());
        }
        call("account password", "password", NEW, "presentPassword", temporary);
        var own = new Browser(api);
        own.post("/login", "name", ada, "password", NEW);
        assertSays(
                change(own, own.get("/safety/lock-out"), NEW, PASSWORD),
                "had that password before");
        assertFalse(Browser.of(api, ada).isLoggedIn());
    }

    @Test
    void newForwardsAndAppPasswordsAreEvents() {
        api.call(root, "receiver add", "name", "abuse", "kinds", List.of("access")).ok();
        call("account app-password add", "name", "Stranger");
        call("account app-password revoke", "name", "Stranger");
        call("sieve put", "name", "x", "script", "redirect \"fence@b.example\";");
        call("sieve activate", "name", "x");

        eventually(() -> accessEvents().size() == 2);
        assertEquals(
                List.of(
                        "app_password_added Stranger " + ada,
                        "forward_added fence@b.example " + ada),
                accessEvents());
        api.call(root, "receiver remove", "name", "abuse").ok();
    }

    private List<String> accessEvents() {
        return api.call(root, "event directory", "name", "abuse")
                .ok()
                .get("events")
                .valueStream()
                .map(it ->
                        String.join(
                                " ",
                                it.get("change").asString(),
                                it.get("detail").asString(),
                                it.get("account").asString()))
                .toList();
    }

    @Test
    void aLockOutLeadsFromThePasswordToTheEndOfAllSessions() {
        call("account app-password add", "name", "Stranger");
        call("account app-password add", "name", "Phone");
        call("mailbox share", "mailbox", "INBOX", "with", "anyone", "rights", "lr");
        call("sieve put", "name", "x", "script", "redirect \"fence@b.example\";");
        call("sieve activate", "name", "x");
        call(
                "filter add",
                "field",
                "from",
                "match",
                "contains",
                "value",
                "bank",
                "forward",
                "thief@b.example");
        Browser own = Browser.of(api, ada);
        own.post("/safety/allow");
        own.post("/absence", "on", "yes", "text", "Pay elsewhere");
        List<Browser> others = List.of(own.copy(), Browser.of(api, ada));

        Answer first = own.get("/safety/lock-out");
        assertSays(change(own, first, "wrong", NEW), "Step 1 of 3", "or the code is wrong");
        assertSays(change(own, first, PASSWORD, PASSWORD), "Step 1 of 3", "must differ");
        assertSays(change(own, first, PASSWORD, "password"), "says: password: ");
        assertSays(own.get("/safety/lock-out/access"), "have not changed the password");
        Answer second = change(own, first, PASSWORD, NEW);
        assertSays(second, "The password is changed", "Step 2 of 3", "Step 3 of 3");
        others.forEach(it -> assertFalse(it.isLoggedIn()));
        assertFalse(Browser.of(api, ada).isLoggedIn());

        Object[] ticks =
                Stream.of(
                                "Stranger",
                                "thief@",
                                "fence@",
                                "Pay elsewhere",
                                "everybody",
                                "Support also sees")
                        .flatMap(it -> Stream.of("ticked", box(second, it)))
                        .toArray();
        for (int attempt = 0; attempt < 2; attempt++) {
            Answer last = own.post(form(second, "end all sessions"), ticks);
            assertSays(last, "All other sessions have ended", "but no senders and subjects");
            assertFalse(last.body().contains("Not all that"));
        }
        assertEquals(
                List.of("Phone"), call("account app-password list").findValuesAsString("name"));
        assertFalse(call("absence show").get("on").asBoolean());
        assertEquals("[]", call("mailbox shares").get("given").toString());
        assertFalse(call("filter list").toString().contains("b.example"));
    }

    @Test
    void aProgramOfJmapIsNotListedAfterALockOut() {
        Browser own = Browser.of(api, ada);
        eventually(() -> !call("session list").path("sessions").isEmpty());
        assertTrue(own.get("/safety").body().contains("/safety/end"));

        assertFalse(own.post("/safety/lock-out").body().contains("/safety/end"));
    }

    @Test
    void sessionsEndAlthoughARevocationIsRefused() {
        call("mailbox share", "mailbox", "INBOX", "with", "anyone", "rights", "lr");
        Browser intruder = Browser.of(api, ada);
        Browser support = staff(api.administrator("desk", true, false));
        assertSays(
                support.get("/safety/lock-out", "account", ada),
                "Only the user or an administrator");
        Answer page = support.get("/safety/lock-out/access", "account", ada);
        assertSays(page, "you may not revoke this", "cannot be shown to you");

        assertSays(
                support.post(form(page, "end all"), "ticked", box(page, "everybody")),
                "Not all that you have ticked");
        assertFalse(intruder.isLoggedIn());
    }

    @Test
    void aDemandHoldsForEachPageAndLoginButNotForMailPrograms() {
        Browser earlier = Browser.of(api, ada);
        Browser administrator = staff(root);
        String button =
                form(administrator.get("/security", "account", ada), "Demand a new password");
        assertSays(administrator.post(button), "must choose a new password");

        for (Route route : Pages.ALL) {
            if (!route.isOpen()) {
                assertSays(
                        route.method().equals("GET")
                                ? earlier.get(route.path())
                                : earlier.post(route.path()),
                        DEMAND);
            }
        }
        String link = TextForms.format(api.run(new MakeLoginLink(new LoginName(ada))).link());
        assertSays(new Browser(api).post(link.replace(ADDRESS, "")), DEMAND);
        api.imap(ada).close();
        assertTrue(user.call("Mailbox/get", "").has("list"));

        Browser own = Browser.of(api, ada);
        assertSays(
                change(own, own.get("/filters"), PASSWORD, NEW),
                "The password is changed",
                "A new rule");
        assertFalse(call("account demand show").has("password"));
    }

    @Test
    void theTokenOfALoginCanOnlyMeetTheDemand() {
        String other = JmapUser.add(api, root).name();
        api.administrator(ada, false, false);
        call("account demand password", "state", "on");
        String token = api.logIn(ada, PASSWORD);

        assertEquals(403, callAs(token, "account demand password", "state", "off").status());
        assertEquals(
                403,
                callAs(token, "account app-password add", "name", "x", "presentPassword", PASSWORD)
                        .status());
        assertEquals(403, callAs(token, "mailbox list").status());
        assertEquals(
                403,
                api.call(token, "account password", "account", other, "password", NEW).status());
        assertEquals(
                400,
                callAs(token, "account password", "none", true, "presentPassword", PASSWORD)
                        .status());
        assertEquals(
                400,
                callAs(token, "account password", "password", PASSWORD, "presentPassword", PASSWORD)
                        .status());

        callAs(token, "account password", "password", NEW, "presentPassword", PASSWORD).ok();
        api.call(api.logIn(ada, NEW), "account show", "account", other).ok();
    }

    @Test
    void aDemandOutlastsWhatAdministratorsDoUntilTheyWithdrawIt() {
        call("account demand password", "state", "on");
        call("account password", "hash", ServedApi.HASH);
        call("account rename", "newName", "x" + ada);
        ada = "x" + ada;
        call("account delete");
        call("account undelete");
        Browser own = Browser.of(api, ada);
        assertSays(own.get("/"), DEMAND);

        call("account demand password", "state", "off");
        assertSays(own.get("/filters"), "A new rule");
    }

    @Test
    void aPasswordOfAnotherSystemIsChangedThere() {
        call("account demand password", "state", "on");
        call("account password", "none", true);

        assertFalse(call("account demand show").has("password"));
        assertEquals(
                409,
                api.call(root, "account demand password", "account", ada, "state", "on").status());
        assertSays(
                staff(root).get("/safety/lock-out", "account", ada),
                "directory. Change it there first");
    }

    @Test
    void theFieldForACodeIsFoldedUntilItMayBeNeeded() {
        call("account second-factor", "state", "on", "codes", true);
        String code = call("second-factor recovery-codes").at("/codes/0").asString();
        var browser = new Browser(api);
        assertFalse(browser.get("/login").body().contains("<details open"));

        Answer withoutCode = browser.post("/login", "name", ada, "password", PASSWORD);
        assertTrue(withoutCode.body().contains("<details open"));
        assertEquals(withoutCode, browser.post("/login", "name", ada, "password", "wrong"));

        browser.post("/login", "name", ada, "password", PASSWORD, "code", code);
        assertTrue(browser.isLoggedIn());
        assertTrue(browser.post("/logout").body().contains("<details open"));
    }

    @Test
    void aForgottenPasswordLeadsToTheProvider() {
        var browser = new Browser(api);
        assertTrue(browser.get("/login").body().contains("href=\"/login/forgotten\""));
        assertTrue(
                browser.get("/login/forgotten")
                        .body()
                        .contains("href=\"mailto:desk@example.org\""));
    }
}
