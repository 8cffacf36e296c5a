package io.culver.mailbox.store.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.StoredLogins;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.store.AccountRows;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import io.culver.storage.codec.MasterKeys;
import io.culver.testkit.ManualClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Credentials, logins and rows of the registry, as they are below the layer. */
class EncryptedRowsTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));
    private static final AccountId BOB = new AccountId(new UUID(2, 2));
    private static final Fate FATE =
            Fate.ofAccount(
                    Fate.Standby.SHIPPED,
                    Fate.Pack.STAYS,
                    Fate.Hold.IGNORED,
                    Fate.Rescue.SKIPPED,
                    Erasure.byTopic("never"));

    /** Says nothing about encryption. */
    private static final Section TOYS =
            new Section("toy-XYZ", Section.ACCOUNT_ID, "a toy", Bound.readByName("1"), FATE);

    private static final Section WORDS =
            new Section(
                    "words",
                    "word and account id",
                    "none",
                    Bound.readByName("1"),
                    FATE,
                    Secrecy.encrypted("words").by(Section.Key.HIDDEN_NAMES));

    private final List<String> file = new ArrayList<>(List.of(EncryptedStores.key(1)));
    private final Store below = plainStore();
    private final Registry stored = below.accounts().registry();
    private final KeyRows keys = new KeyRows(stored, masters(), new SecureRandom());

    /** With ports of accounts that have no layer of their own. */
    private static Store plainStore() {
        Store it = MemoryStore.open();
        return new Store(
                it.accountLog(),
                it.snapshots(),
                it.messages(),
                it.blobs(),
                it.indexManifests(),
                it.parcels(),
                it.retentions(),
                it.uidls(),
                it.expiries(),
                it.positions(),
                it.marks(),
                MemoryAccountStore.open(),
                it.disk(),
                it.backup(),
                it.lostChanges(),
                Optional.empty(),
                it.layout(),
                it.onClose());
    }

    private MasterKeys masters() {
        return new MasterKeys(() -> EncryptedStores.file(file));
    }

    private String firstKey() {
        return EncryptedStores.file(file).fingerprints().getFirst();
    }

    /** As a node that has just started. */
    private Store start() {
        var config =
                new EncryptionConfig(
                        masters(),
                        List.of(TOYS, WORDS),
                        Duration.ZERO,
                        new ManualClock(),
                        new SecureRandom());
        return new StoreCipher(config, stored, below.accountLog(), below.snapshots(), () -> {})
                .above(below);
    }

    @BeforeEach
    void addAccounts() {
        KeyChain chain = keys.begin(KeyChain.of(firstKey(), Instant.EPOCH));
        var _ = keys.add(Encryption.INSTALLATION, chain, Instant.EPOCH, false);
        Stream.of(ADA, BOB).forEach(it -> start().accountLog().create(it, Head.EMPTY));
    }

    private static Octets text(String text) {
        return Octets.wrap(text.getBytes(UTF_8));
    }

    private static Row toy(AccountId account, String name) {
        return new Row(TOYS.of(account).text(), account.toString(), text(name));
    }

    private static Row word(String word, AccountId account) {
        return new Row("words", word + " " + account, text("1"));
    }

    private static List<Row> scan(Registry registry) {
        List<Row> rows = new ArrayList<>();
        registry.forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), rows::add);
        return rows;
    }

    private static void write(AccountStore accounts) {
        assertTrue(accounts.registry().add(toy(ADA, "qzrow")));
        assertTrue(accounts.registry().add(word("qzword", ADA)));
        assertTrue(accounts.credentials().add(ADA, new StoredCredential("a", text("qzdevice"))));
        var logins =
                new StoredLogins(new UUID(0, 1), Optional.of(Instant.EPOCH), text("qzaddress"));
        assertTrue(accounts.logins().swap(ADA, Optional.empty(), logins));
    }

    /** The marker words that these ports show. */
    private static List<String> words(AccountStore accounts) {
        var all = new StringBuilder();
        Consumer<Octets> add = it -> all.append(new String(it.shared(), ISO_8859_1));
        for (Row row : scan(accounts.registry())) {
            all.append(row.section()).append(row.name());
            add.accept(row.value());
        }
        accounts.credentials().list(ADA).forEach(it -> add.accept(it.value()));
        accounts.logins().find(ADA).ifPresent(it -> add.accept(it.logins()));
        return Stream.of("qzrow", "qzword", "qzdevice", "qzaddress")
                .filter(it -> all.indexOf(it) >= 0)
                .toList();
    }

    private static void convert(Store store) {
        AccountRows.Conversion walk =
                store.encryption().orElseThrow().accountRows().beginConversion().orElseThrow();
        Stream.of(ADA, BOB).forEach(walk::ofAccount);
        walk.ofRegistry(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast())
                .forEach(Runnable::run);
        walk.end();
    }

    private void beginRotation(int key) {
        file.addFirst(EncryptedStores.key(key));
        KeyChain chain = keys.changeChain(it -> it.activating(firstKey()));
        Stream.of(ADA, BOB).forEach(id -> keys.change(id, it -> keys.rotated(it, chain)));
    }

    private void endRotation() {
        keys.changeChain(it -> it.rotatedAt(Instant.EPOCH).retiring(it.keys().getFirst()));
        file.removeLast();
    }

    @Test
    void areEncryptedUnlessDeclaredOtherwise() {
        write(start().accounts());

        assertEquals(List.of(), words(below.accounts()));
        assertEquals(4, words(start().accounts()).size());
    }

    @Test
    void stayPlainUntilTheUpgradeIsFinalizedAndAreThenConverted() {
        below.marks().lowerTo(Release.V0_7);
        Store store = start();
        write(store.accounts());
        assertEquals(4, words(below.accounts()).size());
        assertTrue(store.encryption().orElseThrow().accountRows().beginConversion().isEmpty());

        below.marks().raiseTo(Release.V0_8);
        convert(store);

        assertEquals(List.of(), words(below.accounts()));
        assertEquals(4, words(start().accounts()).size());
    }

    @Test
    void plainAndEncryptedOnesAreReplacedOnlyIfTheyAreAsExpected() {
        write(below.accounts());
        AccountStore accounts = start().accounts();
        var credential = new StoredCredential("a", text("qzdevice"));

        assertTrue(accounts.registry().replace(toy(ADA, "qzrow"), text("second")));
        assertTrue(accounts.registry().replace(toy(ADA, "second"), text("third")));
        assertFalse(accounts.registry().replace(toy(ADA, "second"), text("fourth")));
        assertTrue(accounts.credentials().replace(ADA, credential, text("second")));
        assertTrue(accounts.credentials().replace(ADA, credential.with(text("second")), text("c")));
        assertFalse(accounts.credentials().replace(ADA, credential, text("fourth")));
        assertFalse(accounts.registry().add(word("qzword", ADA)));
        assertTrue(accounts.registry().delete(word("qzword", ADA)));

        assertEquals(List.of("qzaddress"), words(below.accounts()));
    }

    /** So a compare-and-set needs no read. */
    @Test
    void equalValuesAreStoredAlike() {
        write(start().accounts());
        List<Row> rows = stored.list(TOYS.of(ADA).text(), "", 9);
        List<StoredCredential> credentials = below.accounts().credentials().list(ADA);
        AccountStore accounts = start().accounts();

        assertTrue(accounts.registry().replace(toy(ADA, "qzrow"), text("qzrow")));
        assertTrue(
                accounts.credentials()
                        .replace(
                                ADA,
                                new StoredCredential("a", text("qzdevice")),
                                text("qzdevice")));

        assertEquals(rows, stored.list(TOYS.of(ADA).text(), "", 9));
        assertEquals(credentials, below.accounts().credentials().list(ADA));
    }

    @Test
    void aRowThatReachesAStandbyBeforeItsAccountIsEncrypted() {
        var late = new AccountId(new UUID(3, 3));
        Row row = toy(late, "qzrow");

        assertTrue(start().accounts().registry().add(row));
        start().accountLog().create(late, Head.EMPTY);

        assertEquals(List.of(), words(below.accounts()));
        assertEquals(
                Optional.of(row), start().accounts().registry().find(row.section(), row.name()));
    }

    @Test
    void aMissingKeyLocksOnlyItsOwnRowsWhichCanBeDeleted() {
        write(start().accounts());
        assertTrue(start().accounts().registry().add(toy(BOB, "ball")));
        assertTrue(keys.delete(keys.find(ADA).orElseThrow()));
        AccountStore accounts = start().accounts();
        Registry registry = accounts.registry();
        Row locked = toy(ADA, "").with(Registry.LOCKED);

        assertEquals(List.of(locked, toy(BOB, "ball")), registry.list(locked.section(), "", 9));
        assertTrue(scan(registry).containsAll(List.of(locked, toy(BOB, "ball"))));
        assertEquals(1, accounts.logins().lastOf(List.of(ADA, BOB)).size());
        for (Runnable read :
                List.<Runnable>of(
                        () -> registry.find(locked.section(), locked.name()),
                        () -> accounts.credentials().list(ADA),
                        () -> accounts.logins().find(ADA))) {
            assertTrue(assertThrows(MailException.class, read::run).has(Cause.MISSING_KEY));
        }
        convert(start());

        assertTrue(
                registry.delete(
                        Registry.findToDelete(registry, locked.section(), locked.name())
                                .orElseThrow()));
        assertEquals(List.of(toy(BOB, "ball")), registry.list(locked.section(), "", 9));
    }

    @Test
    void hiddenNamesAreFoundByTheirBeginningAlsoDuringARotation() {
        String longWord = "lovelace".repeat(3);
        List<Row> rows =
                Stream.of("lo", "love", "lovelace", longWord + "a", longWord + "b", "lóng", "l𐐨w")
                        .map(it -> word(it, ADA))
                        .toList();
        Registry registry = start().accounts().registry();
        stored.add(rows.getFirst());
        rows.subList(1, 4).forEach(registry::add);
        beginRotation(2);
        rows.subList(4, 7).forEach(registry::add);

        for (int pass = 0; pass < 2; pass++) {
            assertEquals(rows.subList(0, 5), registry.list("words", "lo", 9));
            assertEquals(rows.subList(1, 3), registry.list("words", "lov", 9).subList(0, 2));
            assertEquals(List.of(rows.get(4)), registry.list("words", longWord + "b", 9));
            assertEquals(List.of(rows.get(6)), registry.list("words", "l𐐨", 9));
            assertEquals(List.of(), registry.list("words", "la", 9));
            convert(start());
        }
        assertEquals(1, stored.list(CoreSections.HIDDEN_KEY.at().text(), "", 9).size());
    }

    @Test
    void aRotationDropsTheNamesOfErasedAccounts() {
        Store store = start();
        Stream.of(ADA, BOB).forEach(it -> store.accounts().registry().add(word("smith", it)));
        store.accountLog().setStatus(BOB, Head.Status.OPEN, Head.Status.CLOSED);
        store.accountLog().delete(BOB);

        beginRotation(2);
        convert(store);

        assertEquals(
                List.of(word("smith", ADA)), store.accounts().registry().list("words", "sm", 9));
    }

    @Test
    void laterKeysOpenNoNameOfAnOldBackupSoTheNamesAreAddedAgain() {
        Stream.of(ADA, BOB).forEach(it -> start().accounts().registry().add(word("smith", it)));
        List<Row> old =
                scan(stored).stream().filter(it -> it.section().startsWith("hidden")).toList();
        beginRotation(2);
        convert(start());
        endRotation();
        scan(stored).stream()
                .filter(it -> CoreSections.HIDDEN.has(it.section()))
                .forEach(stored::delete);
        old.forEach(stored::add);
        Store store = start();
        Registry registry = store.accounts().registry();
        AccountRows rows = store.encryption().orElseThrow().accountRows();
        assertEquals(List.of(), registry.list("words", "sm", 9));

        rows.mendHiddenNames(() -> registry.add(word("smith", ADA)));
        rows.mendHiddenNames(() -> registry.add(word("smart", ADA)));

        assertEquals(List.of(word("smith", ADA)), registry.list("words", "sm", 9));
    }
}
