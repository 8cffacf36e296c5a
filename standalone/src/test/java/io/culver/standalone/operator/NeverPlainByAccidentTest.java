package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.add;
import static io.culver.standalone.operator.EncryptionContract.assertHas;
import static io.culver.standalone.operator.EncryptionContract.assertRefuses;
import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.Octets;
import io.culver.node.admin.encryption.DueEncryption;
import io.culver.node.admin.keys.KeyRecord;
import io.culver.storage.codec.MasterKeys;
import io.culver.testkit.Eventually;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store with master keys is encrypted, or the verdict says that it is not. */
@Tag("slow")
@Timeout(300)
class NeverPlainByAccidentTest {
    private static final String PLAIN = "store: should be encrypted";

    @TempDir Path folder;
    private final Desk.AheadClock clock = new Desk.AheadClock();
    private MasterKeyFile masters;

    @BeforeEach
    void writeKeys() throws IOException {
        masters = new MasterKeyFile(folder.resolve("master-keys"));
    }

    private Site open(String name, String... settings) throws IOException {
        return new Site(folder.resolve(name), clock, settings);
    }

    private static void assertDue(boolean isDue, Site site) {
        Site.Ended verdict = site.run("cluster check");
        assertEquals(isDue, verdict.output().contains(PLAIN), verdict.output());
        assertEquals(isDue ? 1 : 0, verdict.exit(), verdict.output());
        assertEquals(isDue ? 1 : 0, site.meters().get("culver_encryption_due").gauge().value());
    }

    @Test
    void aMasterKeyAloneEncryptsANewStore() throws IOException {
        try (Site site = open("a", masters.only())) {
            var _ = add(site, "ada");
            assertSays("accounts with plain data: 0 of 1", site.must("encryption status"));
            assertDue(false, site);
            site.must("backup " + folder.resolve("backup"));
        }
        try (Site other = open("b")) {
            var refusal =
                    assertThrows(
                            RuntimeException.class, () -> other.restore(folder.resolve("backup")));
            assertSays(MasterKeyFile.fingerprint(1), refusal.toString());
        }
    }

    @Test
    void aFirstStartThatDiedIsCompletedWithItsKey() throws IOException {
        try (Site site = open("a")) {
            beginChain(site, 1);
            masters.addKey();
            site.restart(masters.only());
            var _ = EncryptionContract.keyOf(site, Encryption.INSTALLATION).orElseThrow();
            assertSays(
                    "active master key: " + MasterKeyFile.fingerprint(1),
                    site.must("encryption status"));
            assertDue(false, site);
        }
    }

    private void beginChain(Site site, int key) {
        var rows = new KeyRows(site.registry(), MasterKeys.NONE, new SecureRandom());
        var _ = rows.begin(KeyChain.of(MasterKeyFile.fingerprint(key), clock.instant()));
    }

    @Test
    void aPlainStoreIsReportedUntilEnableAndAgainAfterARestore() throws IOException {
        try (Site site = open("a")) {
            var _ = add(site, "ada");
            assertDue(false, site);
            site.must("backup " + folder.resolve("before"));

            site.restart(masters.settings(false));
            assertDue(false, site);
            site.restart(masters.only());
            assertDue(true, site);
            assertHas(site, "ada", "first");
            site.must(masters.enable());
            assertDue(false, site);

            site.restore(folder.resolve("before"));
            site.must("cluster adopt");
            assertDue(true, site);
            site.must(masters.enable());
            // The restore has also paused the bucket.
            assertFalse(site.run("cluster check").output().contains(PLAIN));
        }
    }

    @Test
    void anInterruptedEnableIsReportedWhateverTheSetting() throws IOException {
        try (Site site = open("a", masters.settings(false))) {
            var _ = add(site, "ada");
            DueEncryption.mark(site.registry()); // as EncryptionScenes shows that a cut leaves it
            beginChain(site, 1);
            site.restart(masters.settings(false));
            assertDue(true, site);
            site.must(masters.enable());
            assertDue(false, site);
        }
    }

    @Test
    void aPlainStandbyIsReportedOnceItIsPromoted() throws IOException {
        try (Site site = open("a", masters.only());
                Site standby = open("b")) {
            var _ = add(site, "ada");
            standby.must(site.invite() + " --allow-plain");
            site.awaitStandby();
            assertFalse(standby.run("cluster check").output().contains(PLAIN));

            standby.must("site pause");
            standby.must("site promote --force");
            Eventually.eventually(() -> standby.run("cluster check").output().contains(PLAIN));
            standby.restart("mailbox.encrypt-new-store=false");
            assertDue(false, standby);
            standby.restart(masters.only());
            assertDue(true, standby);
            standby.must(masters.enable());
            assertDue(false, standby);
        }
    }

    @Test
    void aMasterKeyOfZerosIsNotTakenIntoUse() throws IOException {
        masters.set(List.of(0));
        var refusal = assertThrows(RuntimeException.class, () -> open("a", masters.only()));
        assertSays("only zero octets", refusal.toString());
        try (Site site = open("a", masters.settings(false))) {
            assertRefuses(site, masters.enable(), "only zero octets");
            masters.set(List.of(1));
            site.must(masters.enable());
            masters.set(List.of(0, 1));
            assertRefuses(site, masters.rotate(), "only zero octets");
        }
    }

    @Test
    void aStoreThatHasAMasterKeyOfZerosIsServedAndRotated() throws IOException {
        masters.set(List.of(0));
        try (Site site = open("a")) {
            beginChain(site, 0);
            site.restart(masters.only());
            var _ = add(site, "ada");
            site.must(masters.enable());
            masters.addKey();
            site.must(masters.rotate());
            site.restart(masters.only());
            assertHas(site, "ada", "first");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"objects.keys", "mailbox.credential-keys"})
    void anotherKeyOfZerosEncryptsOnlyInAStoreThatHasIt(String setting) throws IOException {
        Path file = Files.writeString(folder.resolve("keys"), MasterKeyFile.key(0));
        String zeros = setting + "=" + file;
        assertSays(
                "only zero octets",
                assertThrows(RuntimeException.class, () -> open("a", zeros)).toString());
        try (Site site = open("b")) {
            String line = "culver." + setting + " " + MasterKeyFile.fingerprint(0);
            var _ =
                    site.registry()
                            .add(
                                    new Registry.Row(
                                            KeyRecord.SECTION,
                                            KeyRecord.NAME,
                                            Octets.wrap(line.getBytes(StandardCharsets.US_ASCII))));
            site.restart(zeros);
            site.must("cluster check");
        }
    }

    @Test
    void theSafeCopyIsReadAsTheNodesFileIs() throws IOException {
        try (Site site = open("a", masters.settings(false))) {
            Path copy = folder.resolve("copy");
            String enable = "encryption enable --safe-copy=" + copy;
            Files.writeString(copy, "\uFEFF# January\r\n\r\nno key\r\n");
            // A site takes the exit code of wrong arguments for a fault of the test.
            var refusal = assertThrows(AssertionError.class, () -> site.run(enable));
            assertSays(copy + ": line 3 ", refusal.toString());
            Files.writeString(copy, "\uFEFF# January\r\n\r\n" + MasterKeyFile.key(1) + "\r\n");
            site.must(enable);
        }
    }

    @Test
    void theNodesOwnFileIsNoSafeCopy() throws IOException {
        Path own = folder.resolve("master-keys");
        try (Site site = open("a", masters.settings(false))) {
            List<Path> names =
                    List.of(
                            own,
                            site.data().resolve(site.data().relativize(own)),
                            Files.createSymbolicLink(folder.resolve("soft"), own),
                            Files.createLink(folder.resolve("hard"), own));
            for (Path name : names) {
                for (String command : List.of("enable", "rotate")) {
                    Site.Ended ended = site.run("encryption " + command + " --safe-copy=" + name);
                    assertEquals(1, ended.exit(), ended.output());
                    assertSays(name + " is the node's own file " + own, ended.output());
                }
            }
            assertSays("encryption: off", site.must("encryption status --summary"));
            site.must(masters.enable());
        }
    }
}
