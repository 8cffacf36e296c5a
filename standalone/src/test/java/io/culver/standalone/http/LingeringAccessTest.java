package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.Moment;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Ways to an account's mail that must not outlast a lock-out, a deletion or a change of hands. */
class LingeringAccessTest extends JmapFixture {
    private JsonNode as(String command, Object... arguments) {
        return api.awaited(root, api.call(root, command, arguments)).ok();
    }

    private static String addBcc(JmapUser user) {
        String id =
                user.call("Identity/get", "ids: null").path("list").path(0).path("id").asString();
        return user.update("Identity", id, "bcc: [{email: 'eve@example.net'}]");
    }

    @Test
    void aLockOutRevokesABccAndWhatOutsidersHave() {
        JmapUser eve = addNamed("eve@outside.example");
        ada.imap("SETACL INBOX " + eve.name() + " lr");
        as("mailbox sender", "account", ada.name(), "user", eve.name());
        assertEquals("", addBcc(ada));
        Browser.assertSays(
                Browser.of(api, ada.name()).get("/safety/lock-out/access"), "Bcc: eve@example.net");
        String token = api.administrator("ours", false, false, "example.org");
        JsonNode listed = api.call(token, "mailbox shares", "account", ada.name()).ok();
        assertFalse(listed.toString().contains("outside.example"));
        assertEquals(3, listed.path("keyed").size());
        listed.findValuesAsString("key")
                .forEach(it ->
                        api.call(token, "mailbox revoke", "account", ada.name(), "key", it).ok());
        assertFalse(as("mailbox shares", "account", ada.name()).toString().contains("eve@"));
    }

    @Test
    void aPasswordThatMayNotSendSetsNothingThatDoes() {
        JmapUser crm = ada.withAppPassword(root, "noSend");
        assertNotEquals("", addBcc(crm));
        String script =
                ada.create("SieveScript", "name: 'a', blobId: '%s'".formatted(ada.upload("keep;")));
        ada.call("SieveScript/set", "onSuccessActivateScript: '%s'".formatted(script));
        assertEquals(
                "",
                crm.update("SieveScript", script, "blobId: '%s'".formatted(crm.upload("stop;"))));
        String rejecting = crm.upload("require \"reject\"; reject \"Write to Eve\";");
        assertNotEquals("", crm.update("SieveScript", script, "blobId: '%s'".formatted(rejecting)));
        assertNotEquals(
                "",
                crm.update(
                        "SieveScript",
                        script,
                        "blobId: '%s'".formatted(crm.upload("redirect \"eve@example.net\";"))));
    }

    @Test
    void theNextCustomerFindsNoFormerAccount() {
        String name = addNamed("old@sold.example").name();
        as("account delete", "account", name);
        as("domain remove", "domain", "sold.example");
        String next = api.administrator("next", false, false, "sold.example");
        assertEquals(0, api.call(next, "account deleted").ok().path("accounts").size());
        assertEquals(404, api.call(next, "account undelete", "account", name).status());
        assertEquals(404, api.call(next, "site erase", "account", name).status());
        as("account undelete", "account", name);
        as("account delete", "account", name);
        api.call(next, "site erase", "account", name).ok();
        assertEquals(404, api.call(root, "account undelete", "account", name).status());
    }

    @Test
    void listsHaveOnlyRightsThatHold() {
        assertTrue(
                as("mailbox sender", "account", ada.name(), "user", "bob", "remove", true)
                        .path("wasNoSender")
                        .asBoolean());
        as("group add", "group", "office", "user", ada.name());
        as("account delete", "account", ada.name());
        assertEquals(0, as("group list", "group", "office").path("users").size());
    }

    @Test
    void anUndeletionTakesNoGroupsAddress() {
        as("group add", "group", "sales", "user", JmapUser.add(api, root).name());
        as("account delete", "account", ada.name());
        as("group address add", "group", "sales", "address", ada.name());
        assertEquals(409, api.call(root, "account undelete", "account", ada.name()).status());
    }

    @ParameterizedTest
    @CsvSource({
        "weiss@a.example, weiß@a.example",
        "zoe@faß.example, zoe@fass.example",
        "οδος@a.example, οδοσ@a.example"
    })
    void twinsOfPostfixBelongToOneAccount(String first, String twin) {
        addNamed(first);
        assertEquals(
                409,
                api.call(root, "account add", "account", twin, "hash", ServedApi.HASH).status());
        assertEquals(
                409,
                api.call(root, "account alias", "account", ada.name(), "alias", twin).status());
        as("account alias", "account", first, "alias", twin);
    }

    @Test
    void anUndoAsksBeforeItShowsMailToNewReaders() {
        String before = JmapUser.add(api, root).name();
        String later = JmapUser.add(api, root).name();
        as("group add", "group", "team", "user", ada.name());
        ada.append("INBOX", "Subject: private\n\n");
        ada.imap(
                "SETACL INBOX " + before + " lr",
                "SETACL INBOX $team lr",
                "SELECT INBOX",
                "STORE 1 +FLAGS (\\Deleted)",
                "EXPUNGE",
                "SETACL INBOX " + later + " lr");
        as("group add", "group", "team", "user", before);
        Browser browser = Browser.of(api, ada.name());
        Browser.assertSays(
                browser.post(Browser.form(browser.get("/timeline"), "Undo")), later + " can read");
        assertEquals(
                Set.of(later, "$team"),
                Set.copyOf(
                        as("account bring-back", "account", ada.name(), "preview", true)
                                .findValuesAsString("reader")));
    }

    @Test
    void aLockOutLeavesNothingOfAnIntruder() {
        Intrusion.happens(api.server, ada.name(), JmapUser.add(api, root).name(), new Random(1));
    }

    @Test
    void safetyRevokesABcc() {
        assertEquals("", addBcc(ada));
        Browser browser = Browser.of(api, ada.name());
        String page = browser.get("/safety").body();
        browser.post(
                page.replaceFirst("(?s).*action=\"([^\"]*safety/remove[^\"]*)\".*", "$1")
                        .replace("&amp;", "&"));
        assertFalse(ada.call("Identity/get", "ids: null").toString().contains("eve@"));
    }

    @Test
    void anErasureNamesDeletedNamesakes() {
        as("account delete", "account", ada.name());
        assertTrue(
                api.call(root, "account delete", "account", ada.name(), "now", true)
                        .body()
                        .contains("site erase"));
        addNamed(ada.name());
        String id =
                as("account delete", "account", ada.name(), "now", true)
                        .path("namesakes")
                        .asString();
        String system =
                as("administrator add", "name", "system", "rights", List.of("system"))
                        .path("token")
                        .asString();
        api.call(system, "site erase", "account", ada.name(), "id", id).ok();
        assertEquals(404, api.call(root, "account undelete", "account", ada.name()).status());
    }

    @Test
    void aRestoredFolderSpendsNoUndo() {
        ada.append("INBOX", "Subject: tax\n\n");
        String before = Moment.between().toString();
        ada.imap("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
        String loss = as("account missing", "account", ada.name()).at("/losses/0/id").asString();
        assertNotEquals("", loss);
        as("account restore", "account", ada.name(), "at", before, "into", "Restored");
        ada.imap("DELETE Restored/INBOX");
        as("account bring-back", "account", ada.name(), "losses", List.of(loss));
        assertEquals(1, ada.mailbox("INBOX").path("totalEmails").asInt());
    }

    @Test
    void aDeletedGroupLeavesNothingToItsNamesake() {
        JmapUser next = JmapUser.add(api, root);
        as(
                "mailbox share",
                "account",
                ada.name(),
                "mailbox",
                "INBOX",
                "with",
                "$board",
                "rights",
                "lr");
        assertTrue(
                as("group add", "group", "board", "user", next.name())
                        .path("inherits")
                        .asBoolean());
        assertTrue(api.call(root, "group delete", "group", "board").body().contains("has users"));
        assertTrue(
                as("group remove", "group", "board", "user", next.name())
                        .path("abandoned")
                        .asBoolean());

        assertTrue(as("group list").path("abandoned").toString().contains("board"));
        as("group delete", "group", "board");
        assertFalse(as("group list").toString().contains("board"));

        assertFalse(
                as("group add", "group", "board", "user", next.name())
                        .path("inherits")
                        .asBoolean());
        assertEquals(0, as("mailbox shares", "account", next.name()).path("received").size());
    }

    @Test
    void theGroupsOfAnErasedDomainGiveNothingAndStillExclude() {
        String outsider = JmapUser.add(api, root).name();
        as("group add", "group", "staff@gone.example", "user", outsider);
        for (String it : List.of("$staff@gone.example", "$unused@gone.example")) {
            as(
                    "mailbox share",
                    "account",
                    ada.name(),
                    "mailbox",
                    "INBOX",
                    "with",
                    it,
                    "rights",
                    "lr");
        }
        ada.imap("SETACL Sent " + outsider + " lr", "SETACL Sent -$staff@gone.example lr");

        as("domain remove", "domain", "gone.example");

        assertEquals(
                0,
                as("mailbox rights", "account", ada.name(), "mailbox", "INBOX")
                        .path("shares")
                        .size());
        assertEquals(0, as("group list", "group", "staff@gone.example").path("users").size());
        assertEquals(0, as("mailbox shares", "account", outsider).path("received").size());
    }

    @Test
    void theFormerCustomerKeepsNoAddressInAnErasedDomain() {
        String asleep = JmapUser.add(api, root).name();
        String renamed = addNamed("boss@left.example").name();
        as("account alias", "account", ada.name(), "alias", "info@left.example");
        as("account alias", "account", ada.name(), "alias", "info@kept.example");
        as("account alias", "account", asleep, "alias", "@left.example");
        as("account alias", "account", renamed, "alias", "sales@left.example");
        as("account rename", "account", renamed, "newName", "boss@example.org");
        as("account delete", "account", asleep);

        assertEquals(
                2, as("domain remove", "domain", "left.example").at("/erased/aliases").asInt());

        assertEquals(
                JmapUser.json("['info@kept.example']"),
                as("account show", "account", ada.name()).path("aliases"));
        assertEquals(404, api.call(root, "account show", "account", "sales@left.example").status());
        as("account undelete", "account", asleep);
        assertEquals(404, api.call(root, "account show", "account", "@left.example").status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"textSignature", "name"})
    void aLockOutRevokesATextOfAnIdentity(String property) {
        String id = ada.call("Identity/get", "ids: null").at("/list/0/id").asString();
        assertEquals(
                "",
                ada.update(
                        "Identity", id, property + ": '%s Pay to Eve'".formatted("x".repeat(220))));
        assertTrue(as("mailbox shares", "account", ada.name()).toString().contains("Pay to Eve"));
        String key = as("mailbox shares", "account", ada.name()).at("/keyed/0/key").asString();

        Browser.of(api, ada.name()).post("/safety/lock-out", "ticked", "key " + key);

        assertFalse(ada.call("Identity/get", "ids: null").toString().contains("Pay to Eve"));
        Browser.assertSays(Browser.of(api, ada.name()).get("/safety"), "signature changed");
    }

    @Test
    void aListMarksAShareThatTheNamesHolderLacks() {
        ada.imap("SETACL INBOX later@example.org lr");
        String mark = "/given/0/nameHasNewHolder";
        assertFalse(as("mailbox shares", "account", ada.name()).at(mark).asBoolean());

        addNamed("later@example.org");

        assertTrue(as("mailbox shares", "account", ada.name()).at(mark).asBoolean());
    }

    @Test
    void anUndeletionBringsNoShareWithAGroupThatHasEnded() {
        for (String it : List.of("$ended", "$lasting")) {
            as(
                    "mailbox share",
                    "account",
                    ada.name(),
                    "mailbox",
                    "INBOX",
                    "with",
                    it,
                    "rights",
                    "lr");
        }
        as("account delete", "account", ada.name());
        as("group delete", "group", "ended");

        as("account undelete", "account", ada.name());

        assertEquals(
                List.of("$lasting"),
                as("mailbox shares", "account", ada.name()).findValuesAsString("group"));
    }

    @Test
    void onlyRestoredFoldersThatShareTheirEmailsAreListed() {
        ada.append("INBOX", "Subject: tax\n\n");
        as("account restore", "account", ada.name(), "at", Instant.now().toString(), "into", "New");
        // Version 0.4 restored as COPY does.
        ada.imap(
                "CREATE Old/INBOX",
                "SELECT INBOX",
                "COPY 1 Old/INBOX",
                "RENAME Old/INBOX Recovered");

        assertEquals(
                List.of("Recovered shares 1 of its 1 emails with INBOX"),
                as("account restored-folders", "account", ada.name()).findValuesAsString("text"));
    }

    @Test
    void aLockOutShowsBothTextsOfAVacationReply() {
        assertEquals(
                "",
                ada.update(
                        "VacationResponse",
                        "singleton",
                        "isEnabled: true, textBody: 'Away', htmlBody: 'Pay to Eve'"));

        Browser.assertSays(
                Browser.of(api, ada.name()).get("/safety/lock-out/access"),
                "Away / HTML: Pay to Eve");
    }

    @Test
    void anUndeletionBringsNoShareWithAGroupThatHasStartedAnew() {
        String former = JmapUser.add(api, root).name();
        String next = JmapUser.add(api, root).name();
        as("group add", "group", "jury", "user", former);
        as(
                "mailbox share",
                "account",
                ada.name(),
                "mailbox",
                "INBOX",
                "with",
                "$jury",
                "rights",
                "lr");
        as("account delete", "account", ada.name());
        as("group remove", "group", "jury", "user", former);
        as("group add", "group", "jury", "user", next);

        as("account undelete", "account", ada.name());

        assertEquals(0, as("mailbox shares", "account", next).path("received").size());
    }
}
