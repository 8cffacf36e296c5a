package io.culver.standalone.operator;

import static io.culver.standalone.operator.MasterKeyFile.fingerprint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Encryption at rest through its commands, with keys that are wrong, lost, rotated and destroyed.
 */
@Timeout(300)
abstract class EncryptionContract {
    static final Duration LONG = Duration.ofDays(8);

    @TempDir Path folder;
    final Desk.AheadClock clock = new Desk.AheadClock();
    MasterKeyFile masters;

    /** The settings of a store that no other test has used. */
    abstract Stream<String> store(String site);

    @BeforeEach
    void writeKeys() throws IOException {
        masters = new MasterKeyFile(folder.resolve("master-keys"));
    }

    String[] settings(String site, boolean isEncrypted) {
        return masters.settings(
                isEncrypted,
                Stream.concat(
                                store(site),
                                Stream.of(
                                        "objects.round=1d",
                                        "objects.after=2m",
                                        "holds.four-eyes=false"))
                        .toArray(String[]::new));
    }

    Site open(String site, boolean isEncrypted) throws IOException {
        return new Site(folder.resolve(site), clock, settings(site, isEncrypted));
    }

    static AccountId add(Site site, String name) {
        site.must("account add " + name + " --password=PASSWORD");
        append(site, name, "first");
        return site.idOf(name).orElseThrow();
    }

    static void append(Site site, String name, String word) {
        try (ImapClient client = site.logIn(name)) {
            client.append("INBOX", Site.message(word)).orThrow();
        }
    }

    static void assertHas(Site site, String name, String... words) {
        try (ImapClient client = site.logIn(name)) {
            client.command("SELECT INBOX").orThrow();
            assertEquals(Set.of(words), Set.copyOf(Inspection.words(client).values()));
        }
        site.must("account verify --content " + name);
    }

    static void assertSays(String text, String output) {
        assertTrue(output.contains(text), output);
    }

    static void assertRefuses(Site site, String command, String cause) {
        String before = site.must("encryption status --summary");
        Site.Ended ended = site.run(command);
        assertNotEquals(0, ended.exit(), ended.output());
        assertSays(cause, ended.output());
        assertEquals(before, site.must("encryption status --summary"));
    }

    static String deliver(Site site, String name, String word) throws IOException {
        try (var mta = new LmtpClient(site.lmtp())) {
            mta.greet();
            return mta.deliver(name, Site.message(word));
        }
    }

    void noteBackup(Site site) {
        clock.advance(Duration.ofSeconds(1));
        new LastBackup(clock.instant()).writeTo(site.registry());
    }

    static void erase(Site site, String name) {
        AccountId id = site.idOf(name).orElseThrow();
        site.must("account delete --now " + name);
        MailboxService core = site.rows().core();
        AccountDirectory directory = core.accounts().store().directory();
        Eventually.eventually(() -> {
            directory.findDeletion(id).ifPresent(it -> core.removal().remove(it, () -> {}));
            return directory.findDeletion(id).isEmpty() || core.mail().owners().guard().keeps(id);
        });
    }

    static Optional<Registry.Row> keyOf(Site site, AccountId account) {
        return site.registry().find(CoreSections.DATA_KEY.of(account).text(), account.toString());
    }

    @Test
    void theStatusNamesWhatIsPlainAndAStandbyHasNoneOfIt() throws IOException {
        try (Site site = open("a", false);
                Site standby = open("b", true)) {
            var _ = add(site, "ada");
            site.must(masters.enable());
            var _ = add(site, "bob");
            append(site, "ada", "second");

            String status = site.must("encryption status");
            assertSays("ada: plain data from before", status);
            assertSays("accounts with plain data: 1 of 2", status);
            assertHas(site, "ada", "first", "second");

            standby.must(site.invite());
            SiteSwitch.hand(site, standby);
            assertSays("accounts with plain data: 0 of 2", standby.must("encryption status"));
            assertHas(standby, "ada", "first", "second");
        }
    }

    @Test
    void aPlainStandbyNeedsAnOption() throws IOException {
        try (Site site = open("a", true);
                Site standby = open("b", false)) {
            var _ = add(site, "ada");
            String follow = site.invite();
            assertRefuses(standby, follow, "--allow-plain");
            standby.must(follow + " --allow-plain");
            site.awaitStandby();
            assertSays("the standby is not encrypted", site.must("encryption status"));
            assertRefuses(site, masters.enable(), "--allow-plain");

            standby.must("site pause");
            standby.must("site promote --force");
            assertHas(standby, "ada", "first");
        }
    }

    @Test
    void badInputIsRefusedByName() throws IOException {
        try (Site site = open("a", false)) {
            var _ = add(site, "ada");
            Path foreign = Files.writeString(folder.resolve("foreign"), MasterKeyFile.key(9));
            assertRefuses(
                    site,
                    "encryption enable --safe-copy=" + foreign,
                    "the safe copy lacks master key " + fingerprint(1));
            assertRefuses(site, masters.rotate(), "the store is not encrypted");
            site.must(masters.enable());
            assertSays("that key was active already", site.must(masters.rotate()));
            assertRefuses(site, "encryption retire " + fingerprint(1), "is the active one");
            assertRefuses(
                    site, "encryption retire " + fingerprint(9), "the store has no master key");

            masters.addKey();
            assertRefuses(site, "encryption rotate --safe-copy=" + foreign, "the safe copy lacks");
            site.must(masters.rotate());
            assertRefuses(site, "encryption retire " + fingerprint(1), "no backup has begun");
            masters.set(
                    List.of(2)); // as after a restore of the backup that precedes the retirement
            site.must("encryption status");
            masters.set(List.of(1, 2));
            assertRefuses(site, masters.rotate(), "which was active before");

            masters.set(List.of(3, 2, 1));
            site.rows().core().copy().mark();
            site.must("cluster adopt --rehearsal");
            assertRefuses(site, masters.rotate(), "is a copy of a backup");
            assertHas(site, "ada", "first");
        }
    }

    @Test
    void aNodeDoesNotStartWithKeysThatAreEmptyCutOrForeign() throws IOException {
        try (Site site = open("a", true)) {
            var _ = add(site, "ada");
        }
        Map<String, String> causes =
                Map.of(
                        "",
                        "is empty",
                        MasterKeyFile.key(1).substring(0, 20),
                        "culver.mailbox.master-keys",
                        MasterKeyFile.key(2),
                        "encrypted with master key " + fingerprint(1));
        for (Map.Entry<String, String> it : causes.entrySet()) {
            Files.writeString(folder.resolve("master-keys"), it.getKey());
            assertSays(
                    it.getValue(),
                    assertThrows(RuntimeException.class, () -> open("a", true).close()).toString());
        }
        Files.delete(folder.resolve("master-keys"));
        assertSays(
                "master-keys does not exist",
                assertThrows(RuntimeException.class, () -> open("a", true).close()).toString());
        String[] withoutFile = store("a").toArray(String[]::new);
        assertSays(
                fingerprint(1),
                assertThrows(
                                RuntimeException.class,
                                () -> new Site(folder.resolve("a"), clock, withoutFile).close())
                        .toString());

        masters.set(List.of(1));
        try (Site site = open("a", true)) {
            assertHas(site, "ada", "first");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "damaged", "exchanged"})
    void aLostDataKeyIsAnOutageOfItsAccountAlone(String loss) throws IOException {
        try (Site site = open("a", true)) {
            AccountId ada = add(site, "ada");
            AccountId bob = add(site, "bob");
            clock.advance(Duration.ofMinutes(3));
            site.must("objects move");
            append(site, "ada", "second");
            Registry.Row right = keyOf(site, ada).orElseThrow();
            assertTrue(
                    switch (loss) {
                        case "deleted" -> site.registry().delete(right);
                        case "damaged" -> site.registry().replace(right, Octets.wrap(new byte[9]));
                        default ->
                                site.registry()
                                        .replace(right, keyOf(site, bob).orElseThrow().value());
                    });
            site.restart(settings("a", true));

            assertTrue(deliver(site, "ada", "deferred").startsWith("4"));
            assertThrows(MailException.class, () -> site.sweep(ada));
            List.of("objects move", "account verify --content ada", masters.enable())
                    .forEach(site::run);
            assertSays(
                    "missing: data key of account " + ada, site.run("encryption status").output());
            assertEquals(1, site.meters().get("culver_missing_encryption_key").gauge().value());
            assertSays(ada.toString(), site.run("cluster check").output());
            assertHas(site, "bob", "first");

            keyOf(site, ada).ifPresent(it -> assertTrue(site.registry().delete(it)));
            assertTrue(site.registry().add(right));
            assertTrue(deliver(site, "ada", "third").startsWith("250"));
            assertHas(site, "ada", "first", "second", "third");
            site.must("encryption status");
            assertTrue(site.meters().find("culver_missing_encryption_key").gauges().isEmpty());
        }
    }

    @Test
    void aRetiredKeyTakesOnlyErasedAccountsWithIt() throws IOException {
        try (Site site = open("a", true)) {
            Map<String, AccountId> ids = new TreeMap<>();
            Stream.of("live", "deleted", "held", "erased", "lately", "returning")
                    .forEach(it -> ids.put(it, add(site, it)));
            Path pack = folder.resolve("pack");
            site.must("account pack returning " + pack);
            site.must("hold add order held");
            site.must("account retention live 20d");
            site.must("account delete deleted");
            Stream.of("held", "erased", "returning").forEach(it -> erase(site, it));
            clock.advance(LONG);
            erase(site, "lately");
            masters.addKey();
            assertSays("those of 2 erased accounts were left out", site.must(masters.rotate()));
            site.must("account unpack " + pack);
            site.must("account undelete returning");
            noteBackup(site);

            String said = site.must("encryption retire " + fingerprint(1));
            assertSays("the keys of 1 erased accounts were deleted", said);
            assertSays(ids.get("lately") + ": not shredded yet", said);
            assertSays(ids.get("deleted") + ": not shredded yet: it is deleted", said);
            assertSays("restored only by 'culver restore --keys-from'", said);
            assertSays("are open: order", said);
            ids.forEach((name, id) ->
                    assertEquals(name.equals("erased"), keyOf(site, id).isEmpty(), name));

            masters.set(List.of(2));
            site.restart(settings("a", true));
            site.must("account undelete deleted");
            assertSays("20", site.must("account retention live"));
            Stream.of("live", "deleted", "returning").forEach(it -> assertHas(site, it, "first"));
            assertSays(
                    "1 of 1 messages found",
                    site.must("hold export order --output=" + folder.resolve("order.zip")));
        }
    }
}
