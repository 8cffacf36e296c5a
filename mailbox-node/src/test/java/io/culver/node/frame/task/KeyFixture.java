package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptedStores;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.NodeCatalogue;
import io.culver.node.admin.encryption.EnableEncryption;
import io.culver.node.admin.encryption.RetireKey;
import io.culver.node.admin.encryption.RotateKeys;
import io.culver.node.admin.encryption.SafeCopy;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.node.feature.standby.Hook;
import io.culver.node.frame.api.Caller;
import io.culver.storage.codec.MasterKeys;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node with an encrypted store, whose rows can also be read as they are stored. */
abstract class KeyFixture {
    static final Caller OPERATOR = Caller.OPERATOR;
    final ManualClock clock = new ManualClock();
    final Store below = MemoryStore.openBare();
    final Registry stored = below.accounts().registry();
    final KeyRows keys = new KeyRows(stored, MasterKeys.NONE, new SecureRandom());
    final List<String> file = new ArrayList<>(List.of(EncryptedStores.key(1)));

    @TempDir Path data;
    TaskNode node;
    Store store;
    AccountId ada;

    /** Stands before the calls of the layer that encrypts. */
    volatile Hook hook = Hook.NONE;

    @BeforeEach
    void encrypt() throws IOException {
        start();
        node.run(OPERATOR, new EnableEncryption(safeCopy(), false));
        ada = node.accounts().findOrAdd(new LoginName("ada")).account();
    }

    /** A node that knows only the keys that the file has now. */
    private void start() throws IOException {
        var config =
                new EncryptionConfig(
                        new MasterKeys(() -> EncryptedStores.file(file)),
                        NodeCatalogue.ALL.sections(),
                        Duration.ZERO,
                        clock,
                        new SecureRandom());
        Store hooked = Hook.before(below, () -> hook);
        store =
                new StoreCipher(
                                config,
                                hooked.accounts().registry(),
                                below.accountLog(),
                                below.snapshots(),
                                () -> {})
                        .above(hooked);
        node = new TaskNode(store, clock, data);
    }

    @AfterEach
    void stop() {
        node.stop();
    }

    void restartWith(int... numbers) throws IOException {
        stop();
        file.clear();
        for (int it : numbers) {
            file.add(EncryptedStores.key(it));
        }
        start();
    }

    SafeCopy safeCopy() {
        return SafeCopy.of(EncryptedStores.file(file));
    }

    static String fingerprint(int key) {
        return EncryptedStores.file(List.of(EncryptedStores.key(key))).fingerprints().getFirst();
    }

    /** Steps 1 to 3 of the guide. */
    void rotateTo(int key) {
        file.addFirst(EncryptedStores.key(key));
        node.run(OPERATOR, new RotateKeys(safeCopy()));
        clock.advance(Duration.ofSeconds(1));
        new LastBackup(clock.instant()).writeTo(stored);
    }

    void retire(int key) {
        node.run(OPERATOR, new RetireKey(fingerprint(key)));
    }

    /** As they are stored. */
    List<Registry.Row> rows(String sections) {
        List<Registry.Row> all = new ArrayList<>();
        stored.forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), all::add);
        return all.stream().filter(it -> it.section().matches(sections)).toList();
    }

    void deleteLog(AccountId account) {
        store.accountLog().setStatus(account, Head.Status.OPEN, Head.Status.CLOSED);
        store.accountLog().delete(account);
    }

    Registry.Row keyOf(AccountId account) {
        return stored.find(CoreSections.DATA_KEY.of(account).text(), account.toString())
                .orElseThrow();
    }

    Registry.Row removeKeyOf(AccountId account) throws IOException {
        stop();
        Registry.Row row = keyOf(account);
        assertTrue(stored.delete(row));
        start();
        return row;
    }
}
