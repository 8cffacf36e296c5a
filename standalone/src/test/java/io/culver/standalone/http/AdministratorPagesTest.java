package io.culver.standalone.http;

import static io.culver.standalone.http.Browser.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.console.frame.Route;
import io.culver.http.console.page.Pages;
import io.culver.model.LoginName;
import io.culver.node.MailboxNode;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.http.ServedApi.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An administrator's day. Each test has a domain of its own, with Eve and her administrator. */
@Tag("slow")
class AdministratorPagesTest extends JmapFixture {
    private int domains;
    private String domain;
    private String eve;
    private String boss;
    private Browser own;
    private Browser provider;

    @Override
    Map<String, Object> settings(Path data) {
        return Map.of("culver.http.private-targets", "127.0.0.1");
    }

    @BeforeEach
    void addDomain() {
        domain = "d" + ++domains + ".example";
        as("domain add", "domain", domain, "storage", "1G");
        eve = add("eve@" + domain);
        boss = add("boss@" + domain);
        api.administrator(boss, false, false, domain);
        own = Browser.of(api, boss);
        provider = new Browser(api);
        provider.post("/login/token", "token", root);
    }

    private JsonNode as(String command, Object... arguments) {
        return api.awaited(root, api.call(root, command, arguments)).ok();
    }

    private String add(String name) {
        as("account add", "account", name, "hash", ServedApi.HASH);
        return name;
    }

    private JsonNode shown() {
        return as("account show", "account", eve);
    }

    private static void assertLacks(Answer page, String... words) {
        assertEquals(200, page.status());
        Stream.of(words).forEach(it -> assertFalse(page.body().contains(it), it));
    }

    private Answer saveQuota(Map<String, String> typed) {
        return ShownForm.in(own.get("/account", "account", eve), "/account/quota").send(own, typed);
    }

    @Test
    void theQuotaFormKeepsTheStandard() {
        assertSays(saveQuota(Map.of()), "It follows the standard, which is now 1");
        as("domain set", "domain", domain, "storage", "2G");
        assertEquals(2L << 30, shown().at("/storage/limit").asLong());
        assertSays(saveQuota(Map.of("storage", "2G")), "It has a quota of its own: 2");
        assertSays(saveQuota(Map.of("storage", "")), "It follows the standard");
    }

    private void setAll(int n) {
        as(
                "domain set",
                "domain",
                domain,
                "displayName",
                "Firm " + n,
                "storage",
                n + "G",
                "maxAccounts",
                n + "0");
        as("domain brand", "domain", domain, "name", "Post " + n, "colour", "#00000" + n);
        as("account quota", "account", eve, "storage", "123456789" + n);
        as("account person", "account", eve, "person", "Eve " + n);
        as(
                "absence set",
                "account",
                eve,
                "state",
                "on",
                "text",
                "Away\n" + n,
                "until",
                "2999-01-0" + n + "T13:30:00Z");
    }

    /** The domain's audit has each change that an administrator even tries. */
    @Test
    void noFormThatIsSavedUnchangedChangesAnything() {
        setAll(1);
        Map<String, ShownForm> forms = new TreeMap<>();
        for (Route route : Pages.ALL) {
            if (route.method().equals("GET") && !route.isOpen()) {
                Answer page = provider.get(route.path(), "account", eve, "domain", domain);
                ShownForm.allIn(page).stream()
                        .filter(ShownForm::showsValues)
                        .forEach(it -> forms.put(it.path(), it));
            }
        }
        assertTrue(
                forms.keySet()
                        .containsAll(
                                Set.of(
                                        "/absence",
                                        "/account/quota",
                                        "/domains/brand",
                                        "/domains/change",
                                        "/manage/person")),
                forms::toString);
        setAll(2); // a colleague, while the pages are open
        JsonNode audit = as("domain audit", "domain", domain);
        forms.values()
                .forEach(it -> assertSays(it.send(provider, Map.of()), "You have changed nothing"));
        assertEquals(audit, as("domain audit", "domain", domain));
    }

    @Test
    void aFormChangesOnlyTheFieldsThatWereTouched() {
        setAll(1);
        var settings =
                ShownForm.in(provider.get("/domains/show", "domain", domain), "/domains/change");
        var note = ShownForm.in(provider.get("/absence", "account", eve), "/absence");
        setAll(2);
        Answer refused = settings.send(provider, Map.of("maxAccounts", "many"));
        assertSays(
                ShownForm.in(refused, "/domains/change")
                        .send(provider, Map.of("maxAccounts", "70")),
                "2 of 70",
                "Firm 2");
        assertSays(note.send(provider, Map.of("subject", "Gone")), "The note is on", "Away 2");
        assertEquals(
                "2999-01-02T13:30:00Z",
                as("absence show", "account", eve).path("until").asString());
    }

    @Test
    void eachBulkActionAsksFirst() {
        JsonNode audit = as("domain audit", "domain", domain);
        assertSays(
                own.post("/accounts/several", "ticked", eve, "what", ""),
                "Please choose what to do");
        assertSays(
                own.post("/accounts/several", "ticked", eve, "what", "quota", "storage", "5"),
                "Please add the unit");
        assertSays(
                own.post("/account/quota", "account", eve, "storage", "5"), "Please add the unit");
        for (String what : List.of("disable", "enable", "quota", "delete")) {
            assertSays(
                    own.post("/accounts/several", "ticked", eve, "what", what, "storage", "5G"),
                    "Are you sure?",
                    eve);
        }
        assertSays(
                own.post(
                        "/accounts/several",
                        "ticked",
                        eve,
                        "ticked",
                        boss,
                        "what",
                        "disable",
                        "confirmed",
                        "yes"),
                "would lock you out");
        assertEquals(audit, as("domain audit", "domain", domain));

        Answer question = own.post("/accounts/several", "ticked", eve, "what", "disable");
        assertSays(
                ShownForm.in(question, "/accounts/several").send(own, Map.of("confirmed", "yes")),
                "1 account is changed");
        assertTrue(shown().path("disabled").asBoolean());
    }

    @Test
    void listsDeletedAccountsWithTheirEnd() {
        as("account retention", "account", eve, "period", "3d");
        as("account delete", "account", add("reused@" + domain));
        add("reused@" + domain);
        as("account delete", "account", add("erased@" + domain), "now", true);
        as("account delete", "account", ada.name());
        as("account delete", "account", eve);

        JsonNode first = as("account deleted", "limit", 1);
        assertEquals(
                Instant.parse(first.at("/accounts/0/deleted").asString()).plus(Duration.ofDays(3)),
                Instant.parse(first.at("/accounts/0/keptUntil").asString()));
        assertEquals(
                List.of(ada.name()),
                as("account deleted", "limit", 1, "after", first.path("next").asString())
                        .findValuesAsString("account"));

        Answer page = own.get("/accounts/undelete");
        assertSays(page, "can be restored until", "Another account has this name now");
        assertLacks(page, "erased@", ada.name(), "other-domain", "undelete?name=reused");
        assertTrue(page.body().contains("undelete?name="));
        assertSays(own.post(Browser.form(page, eve)), "The account is back");
        assertLacks(own.get("/accounts/undelete"), eve);
    }

    private static Answer addBy(Browser person, String name, String tick) {
        return person.post(
                "/accounts/add", "name", name, "password", ServedApi.PASSWORD, "newDomain", tick);
    }

    @Test
    void helpsWithTheDomainOfANewName() {
        assertSays(addBy(own, "ida", ""), "The account is added", "ida@" + domain);
        assertSays(addBy(own, "ida@typo.example", ""), "one of your domains");
        assertSays(
                addBy(provider, "ida@typo.example", ""),
                "check its spelling",
                "is spelled correctly");
        assertSays(
                provider.post("/manage/rename", "account", eve, "newName", "eve@typo.example"),
                "check its spelling");
        assertSays(addBy(provider, "ida@typo.example", "on"), "The account is added");
        assertSays(addBy(provider, "joe@typo.example", ""), "The account is added");
    }

    @Test
    void anAccountIsOnePageAndOneRow() {
        assertSays(
                own.get("/account", "account", eve),
                "Save the quota",
                "Change the password",
                "Rename",
                "Export all mail",
                "Delete the account");
        assertLacks(Browser.of(api, eve).get("/account"), "Rename", "Save the quota");
        assertSays(
                own.post(
                        "/account/password",
                        "account",
                        eve,
                        "new",
                        "battery staple",
                        "repeated",
                        "battery staple"),
                "The password is changed");
        assertFalse(api.logIn(eve, "battery staple").isEmpty());

        Answer refused = own.post("/account/quota", "account", eve, "storage", "much");
        assertSays(
                own.post(Browser.form(refused, "Demand a new password")),
                "Saved",
                "Save the quota");
        assertTrue(ShownForm.in(refused, "/manage/rename").fields().containsKey("keep"));

        own.post("/manage/alias", "account", eve, "alias", "info");
        assertSays(own.post("/manage/alias", "account", boss, "alias", "info"), eve);
        api.administrator(eve, true, false, "elsewhere.example");
        assertSays(
                own.get("/accounts"),
                boss + " administrator",
                eve + " 0 messages also info@" + domain);
        assertSays(provider.get("/accounts", "domain", domain), eve + " support");
    }

    @Test
    void theAuditHasSentencesWithValuesOfItsOwnDomain() {
        as("account quota", "account", eve, "storage", "5G", "messages", "unlimited");
        as("mailbox create", "account", eve, "mailbox", "x".repeat(201));
        for (String with : List.of(boss, ada.name(), "anyone")) {
            as("mailbox share", "account", eve, "mailbox", "Sent", "with", with, "rights", "l");
        }
        as("account alias", "account", ada.name(), "alias", "guest@" + domain);
        as("mailbox create", "account", "guest@" + domain, "mailbox", "Foreign");
        Answer page = own.get("/domains/audit", "domain", domain);
        assertSays(
                page,
                "The quota of " + eve + " was changed: storage 5G, messages unlimited.",
                "folder “Sent”, rights l, for " + boss,
                "for (a name in another domain)",
                "for everybody",
                "“" + "x".repeat(200) + "…”");
        assertLacks(page, ada.name(), "Foreign", "set-acl");
        assertFalse(as("domain audit", "domain", domain).toString().contains(ServedApi.PASSWORD));
    }

    @Test
    void theFirstPageShowsADomainOnlyItsOwn() {
        for (String full : List.of(eve, boss, ada.name())) {
            as("account quota", "account", full, "messages", "0");
        }
        try (var _ = api.imap(eve)) {
            assertTrue(as("cluster figures").path("connections").asLong() > 0);
        }
        assertSays(
                provider.get("/"),
                "Accounts " + as("account count").path("accounts"),
                "Deliveries",
                "3 accounts are full",
                "No backup");
        Answer page = own.get("/");
        assertSays(page, domain + " Accounts 2", "2 accounts are full");
        assertLacks(page, ada.name(), "Deliveries", "backup", "certificate");
    }

    @Test
    void manyAccountsAreCountedInTheBackground(@TempDir Path data) throws IOException {
        try (var large = JmapUser.serve(data, StoreKeys.MEMORY)) {
            MailboxNode node = large.server.node().orElseThrow();
            for (int i = 0; i < 250; i++) {
                node.core().accounts().accounts().findOrAdd(new LoginName("user" + i));
            }
            var browser = new Browser(large);
            assertSays(
                    browser.post(
                            "/login/token", "token", large.administrator("root", false, false)),
                    "not counted yet");
            node.rounds().stream()
                    .filter(it -> it.name().equals("account-totals"))
                    .forEach(it -> WholeAccountContract.runOnce(node, it));
            assertSays(browser.get("/"), "Accounts 250");
        }
    }

    @Test
    void marksAnIntegrationWhoseOwnerIsGone() {
        own.post(
                "/receivers/add",
                "name",
                "panel",
                "domain",
                domain,
                "address",
                api.uri("/hook").toString(),
                "kind-alarm",
                "on");
        assertLacks(provider.get("/receivers"), "has ended");
        as("administrator remove", "name", boss);
        assertSays(provider.get("/receivers"), "panel has ended");
        assertSays(provider.get("/"), "The webhook panel is no longer called");
    }
}
