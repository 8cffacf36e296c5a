package io.culver.node.admin.encryption;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node does about encryption before it reads any account. */
public final class EncryptionStart {
    private static final Logger log = LoggerFactory.getLogger(EncryptionStart.class);

    private EncryptionStart() {}

    /**
     * Fails with {@link UnusableStoreException} if the node lacks a master key that mail needs.
     *
     * @param allowsPlain whether a store without accounts stays plain although there are keys
     */
    public static void run(Store store, boolean allowsPlain, Instant now, RandomGenerator random) {
        Encryption layer = store.encryption().orElseThrow();
        var rows = new KeyRows(store.accounts().registry(), layer.masterKeys(), random);
        List<String> present = layer.masterKeys().inFile();
        try {
            if (!allowsPlain
                    && !present.isEmpty()
                    && rows.find(Encryption.INSTALLATION).isEmpty()) {
                encryptIfNew(store, rows, KeyChain.of(present.getFirst(), now));
            }
            Optional<KeyChain> chain = rows.chain();
            if (chain.isPresent()) {
                if (store.lostChanges().isBackup()) {
                    requireForBackup(chain.get().needed(), present, "the store");
                }
                requireAll(chain.get().needed(), present, "the store");
                layer.mark(); // a restore does not load the mark
                if (allowsPlain) {
                    log.atWarn()
                            .log(
                                    "The store is encrypted; remove culver.mailbox.encrypt-new-store, or the restore of a plain backup is not reported");
                }
            }
        } catch (MailException failure) {
            // A damaged record is mended by a command, which needs a running node.
            failure.rethrowUnless(MailError.CORRUPTION);
        }
    }

    private static void encryptIfNew(Store store, KeyRows rows, KeyChain first) {
        if (hasAccounts(store.accounts().directory())) {
            return; // DueEncryption reports it
        }
        Optional<String> refusal = SealingKey.refusalOf(MasterKeys.SETTING, first.active());
        if (refusal.isPresent() && rows.chain().isEmpty()) {
            throw new UnusableStoreException(refusal.get());
        }
        store.encryption().orElseThrow().mark();
        KeyChain chain = rows.begin(first);
        requireAll(chain.needed(), rows.masters().inFile(), "the store");
        DueEncryption.unmark(rows.registry());
        var _ = rows.add(Encryption.INSTALLATION, chain, Instant.EPOCH, false);
        log.atInfo()
                .addKeyValue("key", chain.active())
                .log("The new store is encrypted; keep a copy of the master key");
    }

    private static boolean hasAccounts(AccountDirectory directory) {
        var found = new AtomicBoolean(!directory.page(Optional.empty(), 1).entries().isEmpty());
        if (!found.get()) {
            directory.forEachDeletion(_ -> found.set(true));
        }
        return found.get();
    }

    /** As {@link #requireAll}, and names the way back for a backup that has outlived its key. */
    public static void requireForBackup(List<String> needed, List<String> present, String subject) {
        try {
            requireAll(needed, present, subject);
        } catch (UnusableStoreException e) {
            throw new UnusableStoreException(
                    e.getMessage()
                            + ". If that key is destroyed, run 'culver restore' with --keys-from and a later backup",
                    e);
        }
    }

    /**
     * Fails with {@link UnusableStoreException}, which names the missing keys.
     *
     * @param subject such as "the store"
     */
    public static void requireAll(List<String> needed, List<String> present, String subject) {
        List<String> missing = needed.stream().filter(it -> !present.contains(it)).toList();
        if (!missing.isEmpty()) {
            String advice =
                    present.isEmpty()
                            ? "set that to a file with your safe copy"
                            : "add it to that file from your safe copy";
            throw new UnusableStoreException(
                    "%s is encrypted with master key %s, which %s lacks: %s; the mail is untouched"
                            .formatted(
                                    subject,
                                    String.join(" and ", missing),
                                    MasterKeys.SETTING,
                                    advice));
        }
    }
}
