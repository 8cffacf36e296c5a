package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.add;
import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.standalone.erasure.Traces;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** People's names, devices and logins in an encrypted store, through the commands. */
@Tag("slow")
@Timeout(300)
class EncryptedPeopleTest {
    @TempDir Path folder;
    private MasterKeyFile masters;

    @BeforeEach
    void writeKeys() throws IOException {
        masters = new MasterKeyFile(folder.resolve("master-keys"));
    }

    private Site open(String name) throws IOException {
        return new Site(folder.resolve(name), Clock.systemUTC(), masters.settings(true));
    }

    private static AccountId addPerson(Site site, String login, String person) {
        AccountId id = add(site, login);
        assertEquals(0, site.run(List.of("account", "person", login, person)).exit());
        return id;
    }

    private static String find(Site site, String text) {
        Site.Ended ended = site.run(List.of("account", "find", text));
        assertEquals(0, ended.exit(), ended.output());
        return ended.output();
    }

    private static void addAndChangePeople(Site site) {
        var _ = addPerson(site, "u1@a.example", "Ada Lovelace");
        var _ = addPerson(site, "u2@a.example", "Ádám Love");
        var _ = addPerson(site, "u3@b.example", "Grace Hopper");
        var _ = addPerson(site, "u4@b.example", "Ada Yonath");
        site.must("account rename u1@a.example u5@b.example");
        site.must("account person u3@b.example Lovisa");
        site.must("account delete u4@b.example");
    }

    private static List<String> searches(Site site) {
        return Stream.of("ad", "ADAM", "lov", "love ad", "lovelaces", "grace", "yonath")
                .map(it -> find(site, it))
                .toList();
    }

    @Test
    void areFoundAsInAPlainStoreAlsoAfterARotationAndAtAStandby() throws IOException {
        List<String> expected;
        try (Site plain = new Site(folder.resolve("plain"), Clock.systemUTC())) {
            addAndChangePeople(plain);
            expected = searches(plain);
            assertEquals("u2@a.example\nu3@b.example\nu5@b.example", find(plain, "lov"));
        }
        var others = new MasterKeyFile(folder.resolve("other-keys"));
        others.set(List.of(7));
        try (Site site = open("a");
                Site standby =
                        new Site(folder.resolve("b"), Clock.systemUTC(), others.settings(true))) {
            addAndChangePeople(site);
            assertEquals(expected, searches(site));

            masters.addKey();
            site.must(masters.rotate());
            masters.set(List.of(2));
            site.restart(masters.settings(true));
            assertEquals(expected, searches(site));

            standby.must(site.invite());
            SiteSwitch.hand(site, standby);
            assertEquals(expected, searches(standby));
            assertEquals(
                    Map.of(),
                    new Traces()
                            .words("Lovelace", "Lovisa")
                            .inFiles(standby.snapshot(folder.resolve("copy")))
                            .places());
        }
    }

    @Test
    void thoseOfTheEarlierReleaseAreConvertedOnceTheUpgradeIsFinalized() throws IOException {
        List<String> words = List.of("qzpersonzq", "qzdevicezq", "qzprogramzq");
        try (Site site = open("a")) {
            site.rows().core().mail().store().marks().lowerTo(Release.V0_7);
            site.restart(masters.settings(true));
            AccountId ada = addPerson(site, "ada", "qzpersonzq");
            String password =
                    site.must("account app-password add ada qzdevicezq")
                            .lines()
                            .findFirst()
                            .orElseThrow();
            try (ImapClient client = site.connect()) {
                client.command("ID (\"name\" \"qzprogramzq\")").orThrow();
                client.login("ada", password).orThrow();
            }
            Eventually.eventually(() -> site.must("account logins ada").contains("qzprogramzq"));
            site.must(masters.enable());
            assertEquals(List.of(), inBackup(site, "before", words).missing());

            site.must("cluster finalize-upgrade");
            assertEquals("ada", find(site, "qzp"));
            site.must(masters.enable());

            assertEquals(Map.of(), inBackup(site, "after", words).places(), ada.toString());
            assertEquals(
                    Map.of(), new Traces().words(words).inFiles(folder.resolve("after")).places());
            assertEquals("ada", find(site, "qzp"));
            assertSays("qzprogramzq", site.must("account logins ada"));
            try (ImapClient client = site.connect()) {
                client.login("ada", password).orThrow();
            }
        }
    }

    /** In its live rows. */
    private Traces inBackup(Site site, String name, List<String> words) throws IOException {
        Path data = folder.resolve(name);
        site.must("backup " + data.resolve("store"));
        return new Traces().words(words).inRows(data);
    }

    @Test
    void oneWithoutItsKeyIsListedFoundAndDeletedAndHoldsUpNoStandby() throws IOException {
        try (Site site = open("a");
                Site standby = open("b")) {
            AccountId ada = addPerson(site, "u1", "Ada Smith");
            var _ = addPerson(site, "u2", "Bob Smith");
            site.must("account acts-for-others u1 on");
            Registry.Row key = keyOf(site, ada).orElseThrow();
            // A running node would store its cached key again.
            site.restartAfter(() -> {
                try (Store store =
                        EmbeddedStore.open(EmbeddedConfig.in(site.data().resolve("store")))) {
                    assertTrue(store.accounts().registry().delete(key));
                }
            });

            assertEquals("u1\nu2", find(site, "smith"));
            assertEquals("u1", find(site, "smith ada"));
            assertEquals("u2", find(site, "smith bob"));
            assertSays("u2", site.must("account list --usage"));
            assertTrue(site.rows().core().accounts().actingUsers().contains(ada));
            Site.Ended logins = site.run("account logins u1");
            assertNotEquals(0, logins.exit());
            assertSays("A key for stored mail is missing", logins.output());

            standby.must(site.invite());
            Eventually.eventually(() -> find(standby, "bob").equals("u2"));
            assertSays("A key for stored mail is missing", standby.awaitPass().toString());

            site.must("account delete --now u1");
            assertEquals("u2", find(site, "smith"));
        }
    }

    @Test
    void theIndexIsBuiltAgainIfItsKeyIsGone() throws IOException {
        try (Site site = open("a")) {
            var _ = addPerson(site, "u1", "Ada Lovelace");
            var key = site.registry().list(CoreSections.HIDDEN_KEY.at().text(), "", 9).getFirst();
            assertTrue(site.registry().replace(key, Octets.wrap(new byte[9])));
            site.restart(masters.settings(true));

            Eventually.eventually(() -> find(site, "love").equals("u1"));
        }
    }
}
