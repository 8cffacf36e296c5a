package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.standalone.server.LookupClient;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * What follows an administrator's account, and what a reset and a lock-out leave, beyond the cells
 * of {@link EndOfAccessTest}.
 */
class OwnedRightsTest extends SendingFixture {
    @CanIgnoreReturnValue
    private JsonNode as(String command, Object... arguments) {
        return api.awaited(root, api.call(root, command, arguments)).ok();
    }

    private boolean works(String token) {
        return api.call(token, "caller show").status() == 200;
    }

    private List<String> listedIn(String domain) {
        return as("administrator list")
                .path("administrators")
                .valueStream()
                .map(it -> it.path("name").asString())
                .filter(it -> it.endsWith("@" + domain))
                .sorted()
                .toList();
    }

    @Test
    void anAdministratorFollowsARenameAndTheNextHolderOfTheNameGetsNothing() {
        as("domain add", "domain", "it.example");
        String token =
                api.administrator(addNamed("it@it.example").name(), false, false, "it.example");
        as("account rename", "account", "it@it.example", "newName", "it2@it.example");
        assertEquals(409, api.call(root, "administrator add", "name", "it@it.example").status());
        addNamed("it@it.example");

        assertEquals(List.of("it2@it.example"), listedIn("it.example"));
        assertEquals(
                List.of("it2@it.example"),
                JmapUser.texts(as("domain show", "domain", "it.example").path("administrators")));
        assertEquals("it2@it.example", api.call(token, "caller show").ok().path("name").asString());
        assertEquals(
                403,
                api.call(api.logIn("it@it.example", ServedApi.PASSWORD), "account list").status());
        assertEquals(404, api.call(root, "administrator renew", "name", "it@it.example").status());

        String next = api.administrator("it@it.example", false, false, "it.example");
        assertEquals(409, api.call(root, "administrator add", "name", "it@it.example").status());
        assertEquals(List.of("it2@it.example", "it@it.example"), listedIn("it.example"));
        assertEquals("it@it.example", api.call(next, "caller show").ok().path("name").asString());
        String renewed =
                as("administrator renew", "name", "it2@it.example").path("token").asString();
        assertEquals(
                List.of(false, true, true), List.of(works(token), works(renewed), works(next)));
        as("administrator remove", "name", "it@it.example");
        assertEquals(List.of(true, false), List.of(works(renewed), works(next)));
    }

    @Test
    void rightsReturnWithTheAccountUnlessItIsErased() {
        String token = api.administrator(ada.name(), false, false);
        String panel =
                api.call(token, "administrator add", "name", "panel").ok().path("token").asString();
        as("account disable", "account", ada.name());
        assertTrue(api.call(token, "caller show").body().contains("account is disabled"));
        assertTrue(
                api.call(root, "administrator renew", "name", ada.name())
                        .body()
                        .contains("account is disabled"));
        as("account enable", "account", ada.name());
        as("account delete", "account", ada.name());
        as("account undelete", "account", ada.name());
        assertEquals(List.of(true, true), List.of(works(token), works(panel)));

        as("account delete", "account", ada.name(), "now", true);
        assertEquals(List.of(false, false), List.of(works(token), works(panel)));
        as("administrator remove", "name", ada.name(), "takeOver", true);
        assertEquals(List.of(false, true), List.of(works(token), works(panel)));
    }

    @Test
    void theNextHolderOfADeletedSupportersNameCanBeAppointed() {
        String name = addNamed("desk@desk.example").name();
        as("support add", "domain", "desk.example", "account", name);
        as("account delete", "account", name);
        addNamed(name);
        assertEquals(0, as("support list", "domain", "desk.example").path("names").size());
        as("support add", "domain", "desk.example", "account", name);
        as("account disable", "account", name);
        assertEquals(
                List.of(name),
                JmapUser.texts(as("support list", "domain", "desk.example").path("names")));
    }

    @Test
    void aRightToSendAsADisabledAccountWorksOnceItIsGivenAgainOrConfirmed() throws IOException {
        String colleague = JmapUser.add(api, root).name();
        as("mailbox sender", "account", ada.name(), "user", colleague);
        as("account disable", "account", ada.name());
        try (var postfix = new LookupClient(api.server.lookup().orElseThrow())) {
            assertEquals("NOTFOUND ", postfix.find("senders", ada.name()));
            as("mailbox sender", "account", ada.name(), "user", colleague);
            assertEquals("OK " + colleague, postfix.find("senders", ada.name()));

            as("account enable", "account", ada.name());
            as("account disable", "account", ada.name());
            assertEquals("NOTFOUND ", postfix.find("senders", ada.name()));
            assertEquals(
                    List.of(colleague),
                    JmapUser.texts(as("account confirm", "account", ada.name()).path("senders")));
            assertEquals("OK " + colleague, postfix.find("senders", ada.name()));
        }
    }

    private int appPasswords() {
        return as("account app-password list", "account", ada.name()).path("passwords").size();
    }

    @Test
    void aResetKeepsOtherCredentialsOnlyIfToldTo() {
        var _ = ada.withAppPassword(root, "noSend");
        as(
                "account password",
                "account",
                ada.name(),
                "password",
                "battery staple",
                "keepCredentials",
                true);
        as("account password", "account", ada.name(), "none", true);
        assertEquals(1, appPasswords());
        assertEquals(
                1,
                as("account password", "account", ada.name(), "hash", ServedApi.HASH)
                        .path("revokedAppPasswords")
                        .asInt());
        assertEquals(0, appPasswords());
    }

    @Test
    void soDoesAFileOfPasswords() {
        var _ = ada.withAppPassword(root, "noSend");
        for (boolean keeps : List.of(true, false)) {
            var lines =
                    HttpRequest.BodyPublishers.ofString(
                            ada.name() + ":{PLAIN}other password " + keeps + "\n");
            String file =
                    api.send(api.request(root, "/api/v1/file/upload?name=users").POST(lines))
                            .ok()
                            .path("file")
                            .asString();
            as("account password", "from", file, "keepCredentials", keeps);
            assertEquals(keeps ? 1 : 0, appPasswords());
        }
    }

    @Test
    void aLockOutRevokesASecondFactorWithTheUsersPassword() {
        as("account second-factor", "account", ada.name(), "state", "on", "codes", true);
        List<String> codes =
                JmapUser.texts(
                        as("second-factor recovery-codes", "account", ada.name()).path("codes"));
        var browser = new Browser(api);
        browser.post(
                "/login", "name", ada.name(), "password", ServedApi.PASSWORD, "code", codes.get(0));
        String box = Browser.box(browser.get("/safety/lock-out/access"), "The second factor");
        browser.post(
                "/safety/lock-out",
                "ticked",
                box,
                "present",
                ServedApi.PASSWORD,
                "present-code",
                codes.get(1));
        assertFalse(as("second-factor show", "account", ada.name()).path("required").asBoolean());
    }

    @Test
    void withoutThatPasswordItSaysThatTheFactorStays() {
        as("account second-factor", "account", ada.name(), "state", "on", "codes", true);
        String code =
                as("second-factor recovery-codes", "account", ada.name()).at("/codes/0").asString();
        var browser = new Browser(api);
        browser.post("/login", "name", ada.name(), "password", ServedApi.PASSWORD, "code", code);
        Browser.assertSays(
                browser.post("/safety/lock-out", "ticked", "second-factor"),
                "Not all that you have ticked");
        assertEquals(
                JmapUser.json("{required: true, codes: true, recoveryCodes: 0}"),
                as("second-factor show", "account", ada.name()));
    }

    @ParameterizedTest
    @CsvSource({"delete, false", "delete, true", "rename, false", "rename, true"})
    void aNewcomerGetsNoRightOfALeaverWithTheirName(String end, boolean isSupport) {
        String domain = end + isSupport + ".example";
        String name = addNamed("desk@" + domain).name();
        String user = addNamed("user@" + domain).name();
        if (isSupport) {
            as("support add", "domain", domain, "account", name);
        } else {
            var _ = api.administrator(name, false, false, domain);
        }
        as("account acts-for-others", "account", name, "setting", "on");
        assertEquals(List.of(true, true), rightsOver(user, name));

        if (end.equals("delete")) {
            as("account delete", "account", name);
        } else {
            as("account rename", "account", name, "newName", "left@" + domain);
        }
        addNamed(name);

        assertEquals(List.of(false, false), rightsOver(user, name));
        assertFalse(
                JmapUser.texts(as("support list", "domain", domain).path("names")).contains(name));
    }

    /** Whether somebody can look a user up, and open their mail as a master user. */
    private List<Boolean> rightsOver(String user, String name) {
        String token = api.logIn(name, ServedApi.PASSWORD);
        try (var client =
                ImapClient.connect(api.server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            String plain = LoginWays.encode(user + "\0" + name + "\0" + ServedApi.PASSWORD);
            return List.of(
                    api.call(token, "account show", "account", user).status() == 200,
                    client.command("AUTHENTICATE PLAIN " + plain).isOk());
        }
    }

    @Test
    void aLockOutEndsTheSupportThatAnAdministratorOfADomainHasAppointed() {
        String domain = "appointed.example";
        String boss = addNamed("boss@" + domain).name();
        String accomplice = addNamed("accomplice@" + domain).name();
        String desk = addNamed("desk@" + domain).name();
        String token = api.administrator(boss, false, false, domain);
        api.call(token, "support add", "domain", domain, "account", accomplice).ok();
        as("support add", "domain", domain, "account", desk);

        Browser browser = Browser.of(api, boss);
        ServedApi.Answer page = browser.get("/safety/lock-out/access");
        assertFalse(page.body().contains(desk));
        Browser.assertSays(
                browser.post("/safety/lock-out", "ticked", Browser.box(page, accomplice)),
                "sessions have ended");

        assertEquals(
                List.of(desk), JmapUser.texts(as("support list", "domain", domain).path("names")));
    }

    @Test
    void theSharingPageMarksPausedSharesAndConfirmsThem() {
        String before = JmapUser.add(api, root).name();
        String after = JmapUser.add(api, root).name();
        String owner = ada.name();
        as("mailbox share", "account", owner, "mailbox", "INBOX", "with", before, "rights", "lr");
        as("mailbox sender", "account", owner, "user", before);
        var browser = new Browser(api);
        browser.post("/login/token", "token", root);
        assertFalse(browser.get("/sharing", "account", owner).body().contains("paused"));
        as("account disable", "account", owner);
        as("mailbox share", "account", owner, "mailbox", "INBOX", "with", after, "rights", "lr");

        ServedApi.Answer page = browser.get("/sharing", "account", owner);
        Browser.assertSays(
                page, before + " This share is paused", "The right of " + before + " to send");
        assertFalse(Browser.text(page.body()).contains(after + " This share is paused"));

        ServedApi.Answer confirmed = browser.post(Browser.form(page, "Let them work again"));
        Browser.assertSays(confirmed, "Saved", before + " may send");
        assertFalse(confirmed.body().contains("paused"));
    }
}
