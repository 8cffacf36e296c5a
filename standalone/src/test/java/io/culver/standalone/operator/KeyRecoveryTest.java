package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.LONG;
import static io.culver.standalone.operator.EncryptionContract.add;
import static io.culver.standalone.operator.EncryptionContract.append;
import static io.culver.standalone.operator.EncryptionContract.assertHas;
import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static io.culver.standalone.operator.EncryptionContract.deliver;
import static io.culver.standalone.operator.EncryptionContract.erase;
import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static io.culver.standalone.operator.KeyRowChecks.assertRefused;
import static io.culver.standalone.operator.KeyRowChecks.forms;
import static io.culver.standalone.operator.MasterKeyFile.fingerprint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.standalone.Commands;
import io.culver.standalone.past.FolderArchive;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.Eventually;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys come back from backups of the embedded store. {@link KeyRecoveryIT} has Cassandra. */
@Proof
@Timeout(300)
class KeyRecoveryTest extends KeyBackups {
    @Test
    void aRetirementNamesTheAccountsThatStillNeedEarlierBackups() throws Exception {
        try (Site site = open("a")) {
            AccountId ada = add(site, "ada");
            var _ = add(site, "bob");
            Path old = backUp(site, "old");
            lose(site, ada);
            masters.addKey();
            var _ = site.run(masters.rotate());
            var _ = backUp(site, "later");

            String retire = "encryption retire " + fingerprint(1);
            String said = site.must(retire);
            assertSays("ada: its data key is missing: do not destroy the master key", said);
            assertFalse(said.contains("bob"), said);

            site.must("encryption recover-key ada --from=" + old);
            assertFalse(site.must(retire).contains("do not destroy"));
            assertHas(site, "ada", "first");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "damaged", "wrong"})
    void aKeyReturnsFromBeforeItsMasterKeyWasRetired(String loss) throws Exception {
        try (Site site = open("a")) {
            AccountId ada = add(site, "ada");
            Path old = backUp(site, "old");
            var _ = rotate(site, "later");
            append(site, "ada", "second");
            Registry.Row right = keyOf(site, ada).orElseThrow();
            change(site, store -> spoil(store, right, loss));
            assertTrue(deliver(site, "ada", "deferred").startsWith("4"));

            assertRefused(site, ada, "ada --from=" + old, "needs master key " + fingerprint(1));
            Path safe = Files.writeString(folder.resolve("safe"), MasterKeyFile.key(1));
            String command =
                    "encryption recover-key ada --from=%s --safe-copy=%s".formatted(old, safe);
            assertSays("ada: its data key is back", site.must(command));
            log.await("event.action=\"recover-data-key\"", ada.toString(), "success");

            assertTrue(deliver(site, "ada", "third").startsWith("250"));
            assertHas(site, "ada", "first", "second", "third");
            assertEquals(Set.of(fingerprint(2)), forms(site, ada));
            site.must("encryption status");
            Optional<Registry.Row> recovered = keyOf(site, ada);
            assertSays("works, and stays", site.must(command));
            assertEquals(recovered, keyOf(site, ada));
        }
    }

    private void spoil(Store store, Registry.Row key, String loss) {
        Registry registry = store.accounts().registry();
        assertTrue(
                loss.equals("damaged")
                        ? registry.replace(key, Octets.wrap(new byte[9]))
                        : registry.delete(key));
        if (loss.equals("wrong")) {
            SealingKeys file = SealingKeys.parse(List.of(MasterKeyFile.key(2)), new SecureRandom());
            var rows = new KeyRows(registry, new MasterKeys(() -> file), new SecureRandom());
            assertTrue(
                    rows.add(
                            new AccountId(UUID.fromString(key.name())),
                            rows.chain().orElseThrow(),
                            Instant.EPOCH,
                            false));
        }
    }

    @Test
    void allKeysThatABackupHasReturnAtOnce() throws IOException {
        try (Site site = open("a")) {
            AccountId ada = add(site, "ada");
            AccountId bob = add(site, "bob");
            Path script = Files.writeString(folder.resolve("script"), "keep;");
            site.must("sieve put-global before " + script);
            Path backup = backUp(site, "old");
            AccountId cy = add(site, "cy");
            site.must("account delete bob");
            Path later = backUp(site, "later");
            lose(site, ada, bob, cy, Encryption.INSTALLATION);

            Site.Ended ended = site.run("encryption recover-key --all --from=" + backup);

            assertEquals(1, ended.exit());
            Stream.of("ada", "bob", "the installation")
                    .forEach(it -> assertSays(it + ": its data key is back", ended.output()));
            assertSays(
                    "cy: not recovered from " + backup + ": the backup has no intact data key",
                    ended.output());
            assertTrue(keyOf(site, cy).isEmpty());

            Path printed =
                    Files.write(
                            folder.resolve("printed"),
                            Commands.run(
                                    0, "encryption", "recover-key", "--print", "--from=" + later));
            Path cut =
                    Files.writeString(
                            folder.resolve("cut"),
                            Files.readString(printed).replace("\nend\n", "\n"));
            assertSays(
                    "are cut off",
                    Commands.output(
                            1,
                            "encryption",
                            "recover-key",
                            "cy",
                            "--from=" + cut,
                            "--data=" + site.data()));
            site.must("encryption recover-key %s --from=%s".formatted(cy, printed));
            site.must("account undelete bob");
            assertTrue(deliver(site, "ada", "second").startsWith("250"));
            assertHas(site, "ada", "first", "second");
            Stream.of("bob", "cy").forEach(it -> assertHas(site, it, "first"));
            assertSays(
                    "no data key is missing",
                    site.must("encryption recover-key --all --from=" + backup));
        }
    }

    @Test
    void anotherKeyIsRefusedAndAnErasedOneStaysAway() throws IOException {
        try (Site site = open("a");
                Site other = open("b")) {
            AccountId ada = add(site, "ada");
            AccountId bob = add(site, "bob");
            site.must(
                    "sieve put-global before "
                            + Files.writeString(folder.resolve("script"), "keep;"));
            Path pack = folder.resolve("pack");
            site.must("account pack ada " + pack);
            other.must("account unpack " + pack);
            Path foreign = backUp(other, "foreign");
            Path own = backUp(site, "own");
            assertSays(
                    "works, and stays", site.must("encryption recover-key ada --from=" + foreign));

            erase(site, "bob");
            clock.advance(LONG);
            var _ = rotate(site, "later");
            masters.set(List.of(2, 1));
            lose(site, ada, Encryption.INSTALLATION);

            assertRefused(
                    site,
                    ada,
                    "ada --from=" + foreign,
                    "ada: not recovered from " + foreign + ": the backup has another key");
            assertRefused(
                    site,
                    Encryption.INSTALLATION,
                    "--installation --from=" + foreign,
                    "the backup has another key");
            assertRefused(site, bob, bob + " --from=" + own, "it is erased");
            assertRefused(site, bob, "nobody --from=" + own, "there is no account nobody");
            assertSays(
                    "is no finished backup",
                    Commands.output(
                            1,
                            "encryption",
                            "recover-key",
                            "ada",
                            "--from=" + folder,
                            "--data=" + site.data()));
            site.must("encryption recover-key --all --from=" + own);
            assertHas(site, "ada", "first");
            assertTrue(keyOf(site, bob).isEmpty());
        }
    }

    @Test
    void aBackupOutlivesItsMasterKeyButNotAnErasure() throws IOException {
        try (Site site = open("a")) {
            Map<String, AccountId> ids = new TreeMap<>();
            Stream.of("live", "erased", "lately", "returned")
                    .forEach(it -> ids.put(it, add(site, it)));
            site.must("export --account=live --background");
            Stream.of("live", "erased").forEach(it -> site.must("account person " + it + " Smith"));
            Path old = backUp(site, "old");
            Path pack = folder.resolve("pack");
            site.must("account pack returned " + pack);
            erase(site, "returned");
            clock.advance(LONG);
            var _ = rotate(site, "between");
            site.must("account unpack --replace " + pack);
            erase(site, "erased");
            clock.advance(LONG);
            erase(site, "lately");
            var _ = add(site, "young");
            Path later = rotate(site, "later");

            assertSays("--keys-from", restore(1, folder.resolve("c"), old));
            assertSays(
                    "--keys-from",
                    assertThrows(RuntimeException.class, () -> site.restore(old)).toString());
            String said = restore(site, old, "--keys-from=" + later);

            for (String name : List.of("erased", "returned")) {
                assertSays(
                        "%s (%s) stays closed"
                                .formatted(name, Objects.requireNonNull(ids.get(name))),
                        said);
                assertTrue(keyOf(site, Objects.requireNonNull(ids.get(name))).isEmpty());
            }
            assertSays("accounts without their keys: 2", said);
            site.run("cluster adopt --as-backed-up");
            for (String name : List.of("live", "lately")) {
                assertHas(site, name, "first");
                assertEquals(
                        Set.of(fingerprint(3)), forms(site, Objects.requireNonNull(ids.get(name))));
            }
            Eventually.eventually(() -> site.must("account find smith").equals("live"));
            assertTrue(deliver(site, "erased", "waits").startsWith("4"));
            site.must("task list");

            Path safe = Files.writeString(folder.resolve("safe"), MasterKeyFile.key(1));
            site.must("account delete erased");
            assertRefused(
                    site,
                    Objects.requireNonNull(ids.get("erased")),
                    "--all --from=%s --safe-copy=%s".formatted(old, safe),
                    "erased: not recovered");
            assertHas(site, "returned", "first");
            site.must("account delete --now live");
            masters.addKey();
            site.must(masters.rotate());
        }
    }

    @Test
    void aShreddedAccountIsNamedButFailsNoRestore() throws IOException {
        try (Site site = open("a")) {
            AccountId live = add(site, "live");
            AccountId erased = add(site, "erased");
            site.must("mailbox share erased INBOX --with=live --rights=lr");
            Path old = backUp(site, "old");
            erase(site, "erased");
            clock.advance(LONG);
            Path later = rotate(site, "later");
            var _ = restore(site, old, "--keys-from=" + later);

            for (String command :
                    List.of("account verify --all --content", "search verify --all")) {
                String verified = site.must(command);
                assertSays("erased: not checked: it stays closed", verified);
                assertSays("live: sound", verified);
                assertFalse(verified.contains("differences"), verified);
            }
            String adopted = site.must("cluster adopt --from=" + later);
            assertSays(
                    "erased: the account is deleted, as in the later record; it lacks its data key",
                    adopted);
            assertFalse(adopted.contains("undelete"), adopted);
            assertTrue(keyOf(site, erased).isEmpty());
            assertSays("erased", site.must("account deleted"));

            lose(site, live);
            assertFailsToVerify(site, "live");
        }
    }

    private static void assertFailsToVerify(Site site, String name) {
        Site.Ended ended = site.run("account verify --all");
        assertEquals(1, ended.exit(), ended.output());
        assertSays(name + ": not checked: A key for stored mail is missing", ended.output());
        assertFalse(ended.output().contains("differences"), ended.output());
    }

    @Test
    void anAccountWhoseKeyTheLaterBackupHadLostIsNotTakenForErased() throws IOException {
        try (Site site = open("a")) {
            AccountId ada = add(site, "ada");
            Path old = backUp(site, "old");
            lose(site, ada);
            Path later = rotate(site, "later");
            assertSays("stays closed", restore(site, old, "--keys-from=" + later));

            Site.Ended adoption = site.run("cluster adopt --from=" + later);
            assertEquals(1, adoption.exit(), adoption.output());
            assertSays("not taken over: ada", adoption.output());
            assertSays("state: enabled", site.must("account show ada"));

            Path safe = Files.writeString(folder.resolve("safe"), MasterKeyFile.key(1));
            site.must("encryption recover-key ada --from=%s --safe-copy=%s".formatted(old, safe));
            assertHas(site, "ada", "first");
            lose(site, ada);
            assertFailsToVerify(site, "ada");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRetiredMasterKeyIsNotSilentlyActiveAgain(boolean hasLaterKey) throws IOException {
        try (Site site = open("a")) {
            AccountId ada = add(site, "ada");
            Path old = backUp(site, "old");
            var _ = rotate(site, "later");
            masters.set(hasLaterKey ? List.of(1, 2) : List.of(1));
            var _ = restore(site, old);

            assertSays(fingerprint(2) + " is active again", site.must("cluster adopt --preview"));
            assertEquals(Set.of(fingerprint(1)), forms(site, ada));
            Site.Ended adoption = site.run("cluster adopt");

            assertEquals(hasLaterKey ? 0 : 1, adoption.exit(), adoption.output());
            if (hasLaterKey) {
                masters.set(List.of(2));
                site.restart(settings());
                assertEquals(Set.of(fingerprint(2)), forms(site, add(site, "bob")));
            } else {
                assertSays("until 'culver encryption rotate'", adoption.output());
            }
            assertHas(site, "ada", "first");
        }
    }

    /** Its rows of tasks and files are encrypted with the master key itself. */
    @Test
    void theLastReleasesStoreGivesAndTakesKeys() throws IOException {
        Path recorded = EarlierVersion.SEVENTH.recorded("encrypted-embedded.zip");
        FolderArchive.unpack(recorded, folder.resolve("recorded"));
        FolderArchive.unpack(recorded, folder.resolve("a/store"));
        Path file = folder.resolve("master-keys");
        String former = Files.readString(EarlierVersion.SEVENTH.recorded("master-keys"));
        Files.writeString(file, former);
        try (Site site = open("a")) {
            Path old = backUp(site, "old");
            lose(site, site.idOf("alice").orElseThrow(), Encryption.INSTALLATION);
            site.must("encryption recover-key --all --from=" + folder.resolve("recorded"));
            site.must("account verify --content alice");

            Files.writeString(file, MasterKeyFile.key(2) + "\n" + former);
            site.must(masters.rotate());
            Path later = backUp(site, "later");
            masters.set(List.of(2));
            assertFalse(restore(site, old, "--keys-from=" + later).contains("stays closed"));

            site.must("cluster adopt");
            site.must("account verify --all --content");
            site.must("task list");
            site.must("account delete --now alice");
        }
    }

    @Test
    void keysOfAnEarlierOrForeignBackupAreRefusedBeforeAnyChange() throws IOException {
        try (Site site = open("a");
                Site other = open("b")) {
            var _ = add(site, "ada");
            Path first = backUp(site, "first");
            append(site, "ada", "second");
            Path second = backUp(site, "second");
            Path foreign = backUp(other, "foreign");
            Path third = rotate(site, "third");
            Path data = folder.resolve("c");

            assertSays("store exists", restore(1, site.data(), first, "--keys-from=" + third));
            assertSays(
                    first + " is not later than " + second,
                    restore(1, data, second, "--keys-from=" + first));
            assertSays(
                    foreign + " is a backup of another store",
                    restore(1, data, first, "--keys-from=" + foreign));
            assertSays("is no finished backup", restore(1, data, first, "--keys-from=" + folder));
            assertSays(
                    "master key " + fingerprint(1),
                    restore(1, data, first, "--keys-from=" + second));
            assertFalse(Files.exists(data));

            Files.writeString(
                    Files.createDirectories(data.resolve("store.part")).resolve("FORMAT"),
                    "of a killed restore");
            var _ = restore(0, data, first, "--keys-from=" + third);
            assertFalse(Files.exists(data.resolve("store.part")));
        }
        try (Site restored = open("c")) {
            restored.must("cluster adopt --rehearsal");
            assertHas(restored, "ada", "first");
        }
    }

    @Test
    void aBackupFromBeforeEncryptionGetsTheKeysForNewMail() throws IOException {
        try (Site site = new Site(folder.resolve("a"), clock)) {
            var _ = add(site, "ada");
            Path plain = backUp(site, "plain");
            append(site, "ada", "second");
            assertSays(
                    "has no keys",
                    restore(
                            1,
                            folder.resolve("c"),
                            plain,
                            "--keys-from=" + backUp(site, "also-plain")));
            site.restart(masters.settings(false));
            site.must(masters.enable());
            Path later = backUp(site, "later");

            assertSays("is not encrypted", restore(site, plain, "--keys-from=" + later));

            site.must("cluster adopt");
            append(site, "ada", "third");
            assertHas(site, "ada", "first", "third");
            assertSays("accounts with plain data: 1 of 1", site.must("encryption status"));
        }
    }
}
