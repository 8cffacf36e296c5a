package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.codec.SealingKey;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the rows of data keys with the logs that need them, past any cache. Thread-safe. */
record StoredKeys(KeyRows rows, StoredLogs logs) {
    private static final Logger log = LoggerFactory.getLogger(StoredKeys.class);

    /** A row, and the key in it. */
    record Opened(DataKey row, SealingKey key) {}

    /** Absent if the row is absent or damaged, or has only master keys that are gone. */
    Optional<Opened> find(AccountId account) {
        return rows.row(account).flatMap(it -> open(account, it));
    }

    /** Fails if the row may be sound, but this node cannot tell. */
    private Optional<Opened> open(AccountId account, Registry.Row row) {
        DataKey key;
        try {
            key = KeyCodec.decodeKey(account, row.value());
        } catch (MailException failure) {
            if (failure.has(Cause.NEWER_FORMAT)) {
                throw new MailException(MailError.UNAVAILABLE, Cause.NEWER_FORMAT.text());
            }
            return Optional.empty();
        }
        try {
            return Optional.of(new Opened(key, new SealingKey(rows.decrypt(key).shared())));
        } catch (MailException failure) {
            if (awaitsMasterKey(key)) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private boolean awaitsMasterKey(DataKey key) {
        return rows.chain().stream()
                .flatMap(it -> it.needed().stream())
                .anyMatch(it -> key.forms().containsKey(it) && rows.masters().find(it).isEmpty());
    }

    boolean isGivenUp(Opened key) {
        return key.row.replacesLost() && !logs.isInUse(key.row.account());
    }

    /** False for an account that may never have had a key. */
    boolean isLost(AccountId account) {
        Optional<Registry.Row> row = rows.row(account);
        if (row.isEmpty()) {
            return account.equals(Encryption.INSTALLATION)
                    ? rows.chain().isPresent()
                    // The second read finds a key that was added after the first.
                    : logs.isEncrypted(account) && rows.row(account).isEmpty();
        }
        return open(account, row.get())
                .filter(it -> !logs.contradicts(account, it.key) || isGivenUp(it))
                .isEmpty();
    }

    /** Also without a row beside a plain log, as the account's other rows may be encrypted. */
    boolean mayBeLost(AccountId account) {
        return rows.row(account).isEmpty() ? logs.exists(account) : isLost(account);
    }

    /**
     * Stores a cached key again if its row is lost, and returns whether the store has that key.
     * Only a log that the key opens brings it back, so a shredded key never returns.
     */
    boolean keep(Opened cached) {
        AccountId account = cached.row.account();
        Optional<Registry.Row> row = rows.row(account);
        Optional<Opened> stored = row.flatMap(it -> open(account, it));
        if (stored.filter(it -> it.key.fingerprint().equals(cached.key.fingerprint()))
                .isPresent()) {
            return true;
        }
        boolean isNeeded =
                account.equals(Encryption.INSTALLATION)
                        ? stored.isEmpty()
                        : stored.filter(this::isGivenUp).isEmpty()
                                && logs.fits(account, cached.key);
        if (!isNeeded) {
            return false;
        }
        Optional<KeyChain> chain = rows.chain();
        DataKey key = chain.map(it -> rows.rotated(cached.row, it)).orElse(cached.row);
        boolean isStored = rows.exchange(account, row, Optional.of(key));
        if (isStored) {
            chain.ifPresent(it -> KeyForms.catchUp(rows, account, it));
            log.atWarn()
                    .addKeyValue("account", account)
                    .log("Lost data key was stored again from memory; check the store for damage");
        }
        return isStored;
    }

    /** Can be repeated after a failure at any point. */
    void replaceLost(AccountId account, KeyChain chain) {
        rows.row(account).ifPresent(rows.registry()::delete);
        // Nobody knows any more whether the account had plain data, unless its log is plain.
        var _ =
                rows.add(
                        account,
                        chain,
                        Instant.EPOCH,
                        logs.exists(account) && !logs.isEncrypted(account));
        rows.change(account, DataKey::replacingLost);
        KeyForms.catchUp(rows, account, chain);
    }
}
