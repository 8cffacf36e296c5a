package io.culver.standalone.backup;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.KeyRecovery;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.admin.encryption.ClosedByRestore;
import io.culver.node.admin.encryption.DueEncryption;
import io.culver.node.admin.encryption.EncryptionStart;
import io.culver.runtime.Parallel;
import io.culver.storage.embedded.BackupCheck;
import io.culver.storage.embedded.Relatives;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The keys of a later backup, which a restored store takes in place of its own. ADR 0134 */
public final class LaterKeys implements AutoCloseable {
    private static final int AT_ONCE = 16;
    private static final int PAGE = 1_000;

    private final BackupKeys keys;
    private final KeyChain chain;

    /** The backup that the operator has named, and what reads a cluster's. */
    public record Source(Path backup, CassandraProgram program) {}

    private LaterKeys(BackupKeys keys, KeyChain chain) {
        this.keys = keys;
        this.chain = chain;
    }

    /**
     * Fails unless the source is a later backup of the same store, and the master keys open it.
     *
     * @param restored the earlier backup
     */
    static LaterKeys open(
            Source source, Path restored, EncryptionConfig encryption, Progress progress)
            throws IOException, InterruptedException {
        Path later = source.backup();
        boolean isEmbedded = new BackupCheck(restored).isEmbedded();
        if (!isEmbedded || !new BackupCheck(later).isEmbedded()) {
            var _ = planOf(later, restored);
            EncryptionStart.requireAll(
                    MasterKeysFile.read(later), encryption.keys().inFile(), "the backup " + later);
        }
        BackupKeys keys = BackupKeys.open(later, source.program(), true, progress);
        try {
            if (isEmbedded) {
                requireLaterOfProcess(later, keys, restored);
            }
            KeyChain chain =
                    keys.rows()
                            .chain()
                            .orElseThrow(() ->
                                    new BackupException(
                                            "%s has no keys: its store was not encrypted", later));
            if (!isEmbedded
                    && !isOfSameKeyspace(later, restored)
                    && !isOfSuccessor(keys, chain, restored)) {
                throw foreign(later, restored);
            }
            EncryptionStart.requireAll(
                    chain.needed(), encryption.keys().inFile(), "the backup " + later);
            return new LaterKeys(keys, chain);
        } catch (IOException | RuntimeException e) {
            keys.close();
            throw e;
        }
    }

    /** Fails unless both are backups of a cluster, and in this order. */
    static Plan planOf(Path later, Path restored) throws IOException {
        if (new BackupCheck(later).isEmbedded()) {
            throw foreign(later, restored);
        }
        Plan plan = Manifest.of(later).plan();
        if (new BackupCheck(restored).isEmbedded()) {
            throw foreign(later, restored);
        }
        if (!plan.begun().isAfter(Manifest.of(restored).plan().begun())) {
            throw earlier(later, restored);
        }
        return plan;
    }

    /** In the order of later records, which needs no clock. ADR 0130 */
    private static void requireLaterOfProcess(Path later, BackupKeys keys, Path restored)
            throws IOException {
        long lead =
                new Relatives(restored).leadOf(later).orElseThrow(() -> foreign(later, restored));
        try (BackupKeys own = BackupKeys.ofEmbedded(restored)) {
            int order = keys.era().compareTo(own.era());
            if (order < 0 || (order == 0 && lead <= 0)) {
                throw earlier(later, restored);
            }
        }
    }

    private static boolean isOfSameKeyspace(Path later, Path restored) throws IOException {
        Optional<UUID> id = StoreIdFile.read(restored);
        return id.isPresent()
                ? id.equals(StoreIdFile.read(later))
                : Manifest.of(later).plan().isOfSameKeyspace(Manifest.of(restored).plan());
    }

    /** A restored keyspace has a new id, but remembers its restore and its former master keys. */
    private static boolean isOfSuccessor(BackupKeys keys, KeyChain chain, Path restored)
            throws IOException {
        List<String> needed = MasterKeysFile.read(restored);
        return keys.era().isAfter(Manifest.of(restored).plan().begun())
                && (needed.isEmpty() || needed.stream().anyMatch(chain::hasHad));
    }

    private static BackupException foreign(Path later, Path restored) {
        return new BackupException(
                "%s is a backup of another store than %s: give --keys-from one of the same",
                later, restored);
    }

    private static BackupException earlier(Path later, Path restored) {
        return new BackupException(
                "%s is not later than %s: give --keys-from a later backup", later, restored);
    }

    /**
     * Replaces all keys of a store that nobody uses yet. Can be repeated.
     *
     * @return the number of accounts that lack their keys, each of which is reported
     */
    long giveTo(Store store, Progress progress) {
        progress.step("taking the keys of the later backup");
        KeyRecovery recovery = store.encryption().orElseThrow().recovery();
        KeyRows own = rowsOf(store);
        if (own.soundChain().isEmpty()) {
            DueEncryption.mark(own.registry());
            progress.step(
                    "the restored backup is not encrypted, so it also has the accounts that were erased since: run 'culver encryption enable' after the adoption");
        }
        KeyChain taken = takeChain(store);
        var done = new AtomicInteger();
        Parallel.forEach(
                AT_ONCE,
                IntStream.range(0, KeyRows.SECTIONS).boxed().toList(),
                section -> {
                    Map<AccountId, Supplier<DataKey>> later = keys.rows().list(section);
                    Set<AccountId> all = new HashSet<>(later.keySet());
                    all.addAll(own.list(section).keySet());
                    all.forEach(it ->
                            recovery.take(
                                    it,
                                    Optional.ofNullable(later.get(it)).flatMap(KeyRows::sound),
                                    taken));
                    progress.meanwhile(
                            "keys: %s of %s parts"
                                    .formatted(done.incrementAndGet(), KeyRows.SECTIONS));
                });
        if (recovery.isLost(Encryption.INSTALLATION)) {
            progress.step(
                    "the later backup lacks the key of the installation: run 'culver encryption recover-key --installation'");
        }
        return nameClosed(store, progress);
    }

    /** The same for the keys that one account needs. */
    void giveTo(Store store, AccountId account) {
        KeyChain taken = takeChain(store);
        for (AccountId it : List.of(Encryption.INSTALLATION, account)) {
            store.encryption().orElseThrow().recovery().take(it, keys.rows().findSound(it), taken);
        }
    }

    private static KeyRows rowsOf(Store store) {
        return new KeyRows(
                store.accounts().registry(),
                store.encryption().orElseThrow().masterKeys(),
                new SecureRandom());
    }

    /** No row keeps a form for an older master key, so all of those count as retired. */
    private KeyChain takeChain(Store store) {
        store.encryption().orElseThrow().mark();
        KeyRows own = rowsOf(store);
        KeyChain taken = chain.succeeding(own.begin(chain));
        taken.retired().forEach(store.encryption().orElseThrow().passing()::delete);
        return own.changeChain(_ -> taken);
    }

    private static long nameClosed(Store store, Progress progress) {
        KeyRecovery recovery = store.encryption().orElseThrow().recovery();
        KeyRows own = rowsOf(store);
        Set<AccountId> closed = ConcurrentHashMap.newKeySet();
        Consumer<DirectoryEntry> check =
                it -> {
                    if (own.findSound(it.account()).isEmpty() && recovery.isLost(it.account())) {
                        closed.add(it.account());
                        progress.step(
                                "%s (%s) stays closed: the later backup lacks its key"
                                        .formatted(it.login(), it.account()));
                    }
                };
        AccountDirectory directory = store.accounts().directory();
        directory.forEachDeletion(it -> check.accept(it.entry()));
        Optional<LoginName> after = Optional.empty();
        do {
            AccountDirectory.Page page = directory.page(after, PAGE);
            Parallel.forEach(AT_ONCE, page.entries(), it -> check.accept(it.entry()));
            after = page.next();
        } while (after.isPresent());
        new ClosedByRestore(own.registry(), store.accountLog()).write(closed);
        return closed.size();
    }

    @Override
    public void close() {
        keys.close();
    }
}
