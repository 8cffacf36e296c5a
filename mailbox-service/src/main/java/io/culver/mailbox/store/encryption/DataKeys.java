package io.culver.mailbox.store.encryption;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountRows;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.KeyRecovery;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.ClockHistory;
import io.culver.model.time.Clocks;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Finds, caches and adds the data keys of one store. It never fails with {@code CORRUPTION}, for
 * which callers would freeze or delete what a key can bring back. Thread-safe.
 */
final class DataKeys implements Encryption {
    /** Far less than the time for which the key of an erased account stays. */
    private static final Duration KEY_KEPT = Duration.ofDays(1);

    private static final Duration ABSENCE_KEPT = Duration.ofMinutes(1);
    private static final int CACHED = 100_000;

    /** What was read of an account. */
    private record Known(Optional<SealingKey> key, Instant usedFrom, Instant until) {}

    private volatile Optional<AccountRows> accountRows = Optional.empty();
    private final EncryptionConfig config;
    private final KeyRows rows;
    private final StoredLogs logs;
    private final Runnable mark;
    private final MissingKeys missing;
    private volatile Optional<KeyRecovery> recovery = Optional.empty();
    private final Map<AccountId, Known> cache =
            Caffeine.newBuilder()
                    .maximumSize(CACHED)
                    .executor(Runnable::run)
                    .<AccountId, Known>build()
                    .asMap();

    DataKeys(EncryptionConfig config, Registry registry, StoredLogs logs, Runnable mark) {
        this.config = config;
        this.rows = new KeyRows(registry, config.keys(), config.random());
        this.logs = logs;
        this.mark = mark;
        missing = new MissingKeys(config.clock());
    }

    /** These rows need this object, so they come after it, and before the store is used. */
    void attach(AccountRows above) {
        accountRows = Optional.of(above);
    }

    @Override
    public AccountRows accountRows() {
        return accountRows.orElseThrow();
    }

    @Override
    public MasterKeys masterKeys() {
        return config.keys();
    }

    /** To be called once, before the store is used. */
    void recoverBy(KeyRecovery below) {
        recovery = Optional.of(below);
    }

    @Override
    public KeyRecovery recovery() {
        return recovery.orElseThrow();
    }

    @Override
    public PassingRows passing() {
        return new PassingRows(config, this, rows.registry());
    }

    @Override
    public void mark() {
        mark.run();
    }

    @Override
    public List<String> missingKeys() {
        return missing.list();
    }

    private Instant now() {
        return config.clock().instant();
    }

    private Instant cacheTime() {
        return Clocks.neverBack(config.clock()).instant();
    }

    private Optional<Known> cached(AccountId account) {
        return Optional.ofNullable(cache.get(account)).filter(it -> cacheTime().isBefore(it.until));
    }

    /**
     * Absent if the account's new values stay plain. Reads nothing on a node without master keys.
     */
    Optional<SealingKey> forWriting(AccountId account) {
        if (config.keys().isEmpty()) {
            return Optional.empty();
        }
        Known known = cached(account).or(() -> load(account)).orElseGet(() -> noteAbsence(account));
        return known.key.filter(_ -> !isAwaited(known.usedFrom));
    }

    /**
     * A time that is further ahead than any delay shows a wrong clock, which must not stop
     * encryption.
     */
    private boolean isAwaited(Instant usedFrom) {
        Instant now = now();
        return now.isBefore(usedFrom)
                && usedFrom.isBefore(now.plus(config.delay()).plus(ClockHistory.TOLERANCE));
    }

    private Known noteAbsence(AccountId account) {
        if (chain().isPresent()) {
            requireNoneLost(account);
        }
        var absent = new Known(Optional.empty(), Instant.EPOCH, cacheTime().plus(ABSENCE_KEPT));
        cache.put(account, absent);
        return absent;
    }

    private void requireNoneLost(AccountId account) {
        // The second read finds a key that was added after the caller's.
        if (logs.isEncrypted(account) && find(account).isEmpty()) {
            throw lost(account, _ -> true);
        }
    }

    /** Absent only if the account has been erased and shredded, so that the value is a leftover. */
    Optional<SealingKey> forReading(AccountId account) {
        Optional<SealingKey> key =
                cached(account).flatMap(Known::key).or(() -> load(account).flatMap(Known::key));
        if (key.isEmpty() && (account.equals(INSTALLATION) || logs.exists(account))) {
            throw lost(account, _ -> true);
        }
        return key;
    }

    /**
     * The error for a value that the account's key does not decrypt. Its row may have been put
     * right by the next call.
     */
    MailException wrongKey(AccountId account, Predicate<SealingKey> isRight) {
        cache.remove(account);
        return lost(account, isRight);
    }

    private MailException lost(AccountId account, Predicate<SealingKey> isRight) {
        return missing.ofAccount(account, () -> hasKey(account, isRight));
    }

    private boolean hasKey(AccountId account, Predicate<SealingKey> isRight) {
        try {
            return rows.find(account)
                    .map(it -> new SealingKey(rows.decrypt(it).shared()))
                    .filter(isRight)
                    .isPresent();
        } catch (MailException _) {
            return false;
        }
    }

    private Optional<Known> load(AccountId account) {
        Optional<DataKey> stored = find(account);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        var known =
                new Known(
                        Optional.of(decrypt(stored.get())),
                        stored.get().usedFrom(),
                        cacheTime().plus(KEY_KEPT));
        // The key of an erased account can be deleted, and the account can return with another one.
        if (stored.get().unusedSince().isEmpty()) {
            cache.put(account, known);
        }

        return Optional.of(known);
    }

    private SealingKey decrypt(DataKey key) {
        try {
            return new SealingKey(rows.decrypt(key).shared());
        } catch (MailException failure) {
            String masters = String.join(" or ", new TreeSet<>(key.forms().keySet()));
            missing.note(
                    key.account(),
                    MasterKeys.SETTING + " " + masters,
                    () -> hasKey(key.account(), _ -> true));
            throw failure;
        }
    }

    private Optional<DataKey> find(AccountId account) {
        return unlessDamaged(account, () -> rows.find(account));
    }

    Optional<KeyChain> chain() {
        try {
            return rows.chain();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "The record of the master keys is damaged: run 'culver encryption enable'");
        }
    }

    private <T> T unlessDamaged(AccountId account, Supplier<T> call) {
        try {
            return call.get();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            throw lost(account, _ -> true);
        }
    }

    /**
     * To be called before an account's log is created. An account that returns keeps its key, if
     * that still exists.
     */
    void beforeCreation(AccountId account) {
        Optional<KeyChain> chain = config.keys().isEmpty() ? Optional.empty() : chain();
        if (chain.isEmpty()) {
            return;
        }
        UnaryOperator<DataKey> revive =
                it -> rows.rotated(it, chain.get()).withUnusedSince(Optional.empty());
        if (unlessDamaged(account, () -> rows.change(account, revive)).isEmpty()
                && !logs.exists(account)) {
            // No later time: a node whose clock is behind would write plain values.
            var _ = rows.add(account, chain.get(), Instant.EPOCH, false);
        }
        KeyForms.catchUp(rows, account, chain.get());
        cache.remove(account);
    }

    /**
     * To be called after an account's log may have been deleted. If it is not, the next rotation
     * marks the key.
     */
    void afterDeletion(AccountId account) {
        if (!config.keys().isEmpty() && !logs.exists(account)) {
            UnaryOperator<DataKey> markUnused =
                    it -> it.withUnusedSince(it.unusedSince().or(() -> Optional.of(now())));
            var _ = unlessDamaged(account, () -> rows.change(account, markUnused));
            cache.remove(account);
        }
    }

    @Override
    public Optional<Instant> addKey(AccountId account, KeyChain chain) {
        if (find(account).isPresent()) {
            return Optional.empty();
        }
        requireNoneLost(account);
        Instant from = now().plus(config.delay());
        boolean isAdded = rows.add(account, chain, from, true);
        KeyForms.catchUp(rows, account, chain);
        cache.remove(account);
        return Optional.of(from).filter(_ -> isAdded);
    }
}
