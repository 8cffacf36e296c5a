package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.source.Leavers;
import io.culver.standalone.Commands;
import io.culver.testkit.imap.ImapClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What changes in LDAP do to accounts and groups, beyond the cells of {@link EndOfAccessTest}. */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LdapUsersTest {
    private static final String PASSWORD = ServedApi.PASSWORD;

    private Path data;
    private AccessWorld world;
    private String domain = "";
    private String ada = "";
    private String team = "";

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        data = folder;
        world = new AccessWorld(folder, Map.of("culver.ldap.add-accounts", true));
    }

    @AfterAll
    void stop() throws Exception {
        world.close();
    }

    @BeforeEach
    void addAda() throws Exception {
        domain = "d" + UUID.randomUUID() + ".example";
        team = "team@" + domain;
        ada = addEntry("ada", team);
        assertTrue(logsIn(ada));
    }

    private String addEntry(String person, String group) throws Exception {
        String name = person + "@" + domain;
        world.ldap.add(
                "dn: " + AccessWorld.dn(name),
                "objectClass: person",
                "uid: " + name,
                "userPassword: " + PASSWORD,
                "memberOf: cn=" + group);
        return name;
    }

    private String addLocal(String person) {
        String name = person + "@" + domain;
        world.run("account add", "account", name, "hash", ServedApi.HASH);
        return name;
    }

    private boolean logsIn(String name) {
        try (ImapClient client = world.imap()) {
            return client.login(name, PASSWORD).isOk();
        }
    }

    private JsonNode shown(String name) {
        return world.run("account show", "account", name);
    }

    private void share(String owner, String with) {
        world.run(
                "mailbox share",
                "account",
                owner,
                "mailbox",
                "INBOX",
                "with",
                with,
                "rights",
                "lr");
    }

    private boolean reads(String guest, String owner) {
        try (ImapClient client = world.imap(guest, PASSWORD)) {
            return client.command("EXAMINE \"Other Users/" + owner + "/INBOX\"").isOk();
        }
    }

    private String renameEntry(String name, String person) throws Exception {
        world.ldap.modifyDN(AccessWorld.dn(name), "uid=" + person + "@" + domain, true);
        return person + "@" + domain;
    }

    private void whileLdapIsAway(Executable work) throws Throwable {
        world.ldap.shutDown(true);
        try {
            work.execute();
        } finally {
            world.ldap.startListening();
            world.clock.advance(Leavers.KEPT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "pwdChangedTime, 20200101000000Z, 20200101000001Z, false",
        "pwdChangedTime, , 20200101000000Z, false",
        "krbLastPwdChange, 20200101000000Z, 20200102000000Z, false",
        "pwdUpdateTime, 20200101000000Z, 20200102000000Z, false",
        "pwdLastSet, 133000000000000000, 133000000010000000, false",
        "pwdLastSet, 133000000000000000, 0, false",
        "pwdLastSet, 0, 133000000000000000, false",
        "pwdLastSet, 0, 0, true",
        "shadowLastChange, 19000, 19001, false",
        // A replica that is behind.
        "pwdChangedTime, 20200101000001Z, 20200101000000Z, true",
        "pwdChangedTime, , soon, true",
        "authTimestamp, 20200101000000Z, 20200102000000Z, true",
        "description, old, new, true"
    })
    void onlyALaterPasswordEndsALogin(
            String attribute, @Nullable String before, String after, boolean stays)
            throws Exception {
        if (before != null) {
            world.modify(ada, attribute, before);
        }
        Browser old = Browser.of(world.api, ada);
        assertTrue(old.isLoggedIn());

        world.modify(ada, attribute, after);
        Browser next = Browser.of(world.api, ada);
        assertTrue(next.isLoggedIn());
        world.clock.advance(Leavers.KEPT);

        assertEquals(List.of(stays, true), List.of(old.isLoggedIn(), next.isLoggedIn()));
    }

    @Test
    void anOutageNeitherEndsALoginNorRevivesOne() throws Throwable {
        Browser old = Browser.of(world.api, ada);
        world.modify(ada, "pwdChangedTime", "20200101000000Z");
        Browser next = Browser.of(world.api, ada);
        world.clock.advance(Leavers.KEPT);
        assertTrue(next.isLoggedIn());

        whileLdapIsAway(() -> {
            world.clock.advance(Leavers.KEPT);
            assertEquals(List.of(false, true), List.of(old.isLoggedIn(), next.isLoggedIn()));
        });
    }

    @Test
    void eachPersonOfAnAccountHasTheirOwnPassword() throws Exception {
        String first = addEntry("first", team);
        String second = addEntry("second", team);
        world.run("account alias", "account", ada, "alias", first);
        world.run("account alias", "account", ada, "alias", second);
        world.run("account relink", "account", ada);
        List<Browser> all =
                List.of(
                        Browser.of(world.api, ada),
                        Browser.of(world.api, first),
                        Browser.of(world.api, second));

        world.modify(first, "pwdChangedTime", "20200101000000Z");
        world.ldap.delete(AccessWorld.dn(second));
        world.clock.advance(Leavers.KEPT);

        assertEquals(List.of(true, false, false), all.stream().map(Browser::isLoggedIn).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"login", "command", "list"})
    void aGroupIsForgottenAlsoIfNobodyHasNoticedThatItsLastUserLeft(String first) throws Exception {
        String owner = addLocal("owner");
        share(owner, "$" + team);
        assertTrue(reads(ada, owner));
        assertFalse(isAbandoned());
        world.ldap.delete(AccessWorld.dn(ada));

        switch (first) {
            case "login" -> assertFalse(reads(addEntry("eve", team), owner));
            case "command" ->
                    assertTrue(
                            world.attempt("group add", "group", team, "user", addLocal("eve"))
                                    .body()
                                    .contains("users are all gone"));
            default -> {}
        }

        assertTrue(isAbandoned());
    }

    private boolean isAbandoned() {
        return JmapUser.texts(world.run("group list").path("abandoned")).contains("$" + team);
    }

    @Test
    void soIsOneWhoseLastUserLdapHasMovedToAnother() throws Exception {
        share(addLocal("owner"), "$" + team);
        world.modify(ada, "memberOf", "cn=other");

        assertTrue(
                world.attempt("group add", "group", team, "user", addLocal("eve"))
                        .body()
                        .contains("users are all gone"));
    }

    @Test
    void aGroupThatIsInUseAdmitsUsersAlsoWhileLdapIsAway() throws Throwable {
        String owner = addLocal("owner");
        share(owner, "$" + team);
        assertTrue(reads(addEntry("bob", team), owner));

        whileLdapIsAway(() -> world.run("group add", "group", team, "user", addLocal("cy")));
    }

    @Test
    void theConsoleAsksBeforeItPassesOnAForgottenGroup() throws Exception {
        String owner = addLocal("owner");
        String eve = addLocal("eve");
        share(owner, "$" + team);
        world.ldap.delete(AccessWorld.dn(ada));
        var browser = new Browser(world.api);
        browser.post("/login/token", "token", world.root);
        Browser.assertSays(browser.get("/groups"), team + ": its users are all gone");

        ServedApi.Answer question = browser.post("/groups/add", "name", team, "user", eve);
        Browser.assertSays(question, "The new user gets these");
        assertFalse(reads(eve, owner));

        browser.post("/groups/add", "name", team, "user", eve, "confirmed", "on");
        assertTrue(reads(eve, owner));
    }

    @Test
    void aPasswordInCulverNeedsTheOption() throws Throwable {
        Object[] reset = {"account", ada, "password", "battery staple"};
        assertTrue(world.attempt("account password", reset).body().contains("--leave-ldap"));
        Path file = Files.writeString(data.resolve("passwords"), ada + ":{PLAIN}battery staple\n");
        assertTrue(command(1, "account", "password", "--from=" + file).contains("--leave-ldap"));
        world.run("account password", "account", ada, "none", true);
        assertTrue(logsIn(ada));
        share(ada, addLocal("bob"));

        world.ldap.delete(AccessWorld.dn(ada));
        assertTrue(world.attempt("account password", reset).body().contains("--leave-ldap"));
        whileLdapIsAway(() ->
                assertTrue(
                        world.attempt("account password", reset).body().contains("--leave-ldap")));

        world.run("account password", "account", ada, "password", PASSWORD, "leaveLdap", true);
        assertTrue(logsIn(ada));
        assertTrue(command(0, "account", "show", ada).contains("ldap: not followed"));
        assertTrue(paused(0).contains(ada + " is not in LDAP any more, but has a password"));
        world.run("account relink", "account", ada);
        assertFalse(paused(0).contains(ada));
    }

    @Test
    void anAccountThatLdapNeverHadGetsAPassword() {
        String printer = "printer@" + domain;
        world.run("account add", "account", printer, "hash", "*");

        world.run("account password", "account", printer, "password", PASSWORD);

        assertTrue(logsIn(printer));
    }

    private String command(int exit, String... words) {
        return Commands.output(
                exit,
                Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }

    private String paused(int exit) throws Exception {
        String keys =
                "culver: {ldap: {servers: 'ldap://127.0.0.1:%s', start-tls: false, base: '%s'}}"
                        .formatted(world.ldapPort, AccessWorld.BASE);
        return command(
                exit,
                "account",
                "paused",
                "--config=" + Files.writeString(data.resolve("ldap.yml"), keys));
    }

    @Test
    void commandsShowWhatTheyKnowWhileLdapIsAway() throws Throwable {
        String stays = addEntry("stays", team);
        assertTrue(logsIn(stays));
        String disabled = addLocal("disabled");
        share(ada, stays);
        share(disabled, stays);
        world.run("account disable", "account", disabled);
        world.ldap.delete(AccessWorld.dn(ada));
        command(0, "account", "confirm", ada, "--preview");

        whileLdapIsAway(() -> {
            // First, as the server logs the outage once, and to the same stream.
            assertTrue(
                    command(0, "account", "confirm", stays, "--preview")
                            .contains("LDAP could not be asked"));
            String text = paused(1);
            assertTrue(text.contains(ada + " (not in LDAP): shares of INBOX"), text);
            assertTrue(text.contains(disabled + " (disabled): shares of INBOX"), text);
            assertTrue(text.contains("LDAP could not be asked (Connection refused"), text);
            assertFalse(text.contains("\tat "), text);

            assertTrue(command(1, "account", "confirm", stays).contains("LDAP could not be asked"));
            assertTrue(command(0, "mailbox", "shares", ada).contains("paused"));
            command(0, "group", "list");
            command(0, "administrator", "list");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAccountFollowsItsUsersNewName(boolean isMailFirst) throws Exception {
        String id = shown(ada).path("id").asString();
        String guest = addLocal("guest");
        share(ada, guest);
        world.deliver(ada);
        String countess = renameEntry(ada, "countess");
        world.clock.advance(Leavers.KEPT);
        assertTrue(reads(guest, ada), "she has not left");

        if (!isMailFirst) {
            assertTrue(logsIn(countess));
        }
        world.deliver(countess);
        world.deliver(ada);

        JsonNode account = shown(countess);
        assertEquals(id, account.path("id").asString());
        assertEquals(countess, account.path("account").asString());
        assertEquals(List.of(ada), JmapUser.texts(account.path("aliases")));
        assertEquals(3, account.at("/messages/used").asInt(), account::toString);
        assertFalse(logsIn(addEntry("ada", team)), "a newcomer with her former name");
    }

    @Test
    void aRenamedUserStillLeaves() throws Exception {
        String guest = addLocal("guest");
        share(ada, guest);
        String countess = renameEntry(ada, "countess");
        world.clock.advance(Leavers.KEPT);
        assertTrue(reads(guest, ada));

        world.ldap.delete(AccessWorld.dn(countess));
        world.clock.advance(Leavers.KEPT);

        assertFalse(reads(guest, ada));
    }

    @Test
    void aNewNameIsNoWayOutOfADisabledAccount() throws Exception {
        world.run("account disable", "account", ada);
        String countess = renameEntry(ada, "countess");

        assertFalse(logsIn(countess));
        world.deliver(countess);

        assertEquals(404, world.attempt("account show", "account", countess).status());
        assertEquals(1, shown(ada).at("/messages/used").asInt());
    }

    @Test
    void anOperatorsRenameHoldsUntilTheAccountIsRelinked() {
        String archive = "archive@" + domain;
        world.run("account rename", "account", ada, "newName", archive);
        assertTrue(logsIn(ada));
        assertEquals(404, world.attempt("account show", "account", ada).status());

        world.run("account relink", "account", archive);

        assertTrue(logsIn(ada));
        assertNotEquals(shown(archive).path("id"), shown(ada).path("id"));
    }

    @Test
    void theRoundFindsALeaverAndTheGroupsOfAUserWhoNeverLogsIn() throws Exception {
        String quiet = addEntry("quiet", "late@" + domain);
        world.run("account add", "account", quiet, "hash", "*");
        world.ldap.delete(AccessWorld.dn(ada));

        // Neither command asks LDAP.
        Probe.await(() -> {
            world.clock.advance(Duration.ofSeconds(30));
            return shown(ada).path("missingInLdap").asBoolean()
                    && !world.run("group list", "group", "late@" + domain).path("users").isEmpty();
        });
    }
}
