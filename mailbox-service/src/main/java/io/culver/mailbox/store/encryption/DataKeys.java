package io.culver.mailbox.store.encryption;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountRows;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.KeyRecovery;
import io.culver.model.AccountId;
import io.culver.model.Cause;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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

    /** The reads of one check. */
    private static final int CHECKED = 500;

    /**
     * What was read of an account.
     *
     * @param dropsUntil so long, values that the key does not open are known to be leftovers
     */
    private record Known(
            Optional<DataKey> row, Optional<SealingKey> key, Instant until, Instant dropsUntil) {
        Known dropping(Instant end) {
            return new Known(row, key, until, end);
        }
    }

    private volatile Optional<AccountRows> accountRows = Optional.empty();
    private final EncryptionConfig config;
    private final KeyRows rows;
    private final StoredLogs logs;
    private final Runnable mark;
    private volatile Optional<KeyRecovery> recovery = Optional.empty();
    private final StoredKeys stored;
    private final MissingKeys missing = new MissingKeys();

    /** The accounts whose cached keys have encrypted since their rows were last read. */
    private final Set<AccountId> used = ConcurrentHashMap.newKeySet();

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
        stored = new StoredKeys(rows, logs);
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
        Optional<Known> cached = cached(account);
        if (cached.flatMap(Known::key).isPresent() && used.size() < CACHED) {
            used.add(account);
        }
        Known known = cached.or(() -> load(account)).orElseGet(() -> noteAbsence(account));
        return known.key.filter(_ -> !isAwaited(known.row.orElseThrow().usedFrom()));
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
        var absent =
                new Known(
                        Optional.empty(),
                        Optional.empty(),
                        cacheTime().plus(ABSENCE_KEPT),
                        Instant.MIN);
        cache.put(account, absent);
        return absent;
    }

    void requireNoneLost(AccountId account) {
        // The second read finds a key that was added after the caller's.
        if (logs.isEncrypted(account) && find(account).isEmpty()) {
            throw lost(account, _ -> true);
        }
    }

    /** Absent only if the account has been erased and shredded. */
    Optional<SealingKey> forReading(AccountId account) {
        return open(account, Optional::of);
    }

    /** The same, but fails if the account's log needs another key. */
    Optional<SealingKey> proven(AccountId account) {
        return open(account, key -> Optional.of(key).filter(it -> !logs.contradicts(account, it)));
    }

    /**
     * Tries the account's key on a value. Absent only for a leftover of an erased account, whose
     * key was shredded or given up.
     */
    <T> Optional<T> open(AccountId account, Function<SealingKey, Optional<T>> attempt) {
        Optional<Known> cached = cached(account);
        Optional<T> plain = cached.flatMap(Known::key).flatMap(attempt);
        if (plain.isPresent()
                || cached.filter(it -> cacheTime().isBefore(it.dropsUntil)).isPresent()) {
            return plain;
        }
        // The row may have been put right since it was read.
        Optional<Known> known = load(account);
        plain = known.flatMap(Known::key).flatMap(attempt);
        if (plain.isPresent() || isLeftover(account, known)) {
            return plain;
        }
        cache.remove(account);
        throw lost(account, it -> attempt.apply(it).isPresent());
    }

    private boolean isLeftover(AccountId account, Optional<Known> known) {
        if (account.equals(INSTALLATION)) {
            return false;
        }
        Optional<Known> replacement = known.filter(it -> it.row.orElseThrow().replacesLost());
        if (replacement.isEmpty()) {
            return !logs.exists(account);
        }
        // A restore can put this key beside a log that still needs the lost one.
        Known key = replacement.get();
        boolean drops = !logs.isInUse(account) || logs.fits(account, key.key.orElseThrow());
        if (drops) {
            cache.replace(account, key, key.dropping(cacheTime().plus(ABSENCE_KEPT)));
        }
        return drops;
    }

    private MailException lost(AccountId account, Predicate<SealingKey> isRight) {
        return missing.ofAccount(account, () -> isOver(account, isRight));
    }

    private boolean isOver(AccountId account, Predicate<SealingKey> isRight) {
        try {
            return (!account.equals(INSTALLATION) && !logs.exists(account))
                    || stored.find(account)
                            .filter(it ->
                                    isRight.test(it.key())
                                            || logs.fits(account, it.key())
                                            || stored.isGivenUp(it))
                            .isPresent();
        } catch (MailException _) {
            return false;
        }
    }

    private Optional<Known> load(AccountId account) {
        keepStored(account);
        Optional<DataKey> row = find(account);
        if (row.isEmpty()) {
            return Optional.empty();
        }
        var known =
                new Known(
                        row,
                        Optional.of(decrypt(row.get())),
                        cacheTime().plus(KEY_KEPT),
                        Instant.MIN);
        // The key of an erased account can be deleted, and the account can return with another one.
        if (row.get().unusedSince().isEmpty()) {
            cache.put(account, known);
        }

        return Optional.of(known);
    }

    /** Stores a cached key again if its row is lost, and forgets one that the row no longer has. */
    private void keepStored(AccountId account) {
        Known known = cache.get(account);
        if (known != null
                && known.key.isPresent()
                && !stored.keep(new StoredKeys.Opened(known.row.orElseThrow(), known.key.get()))) {
            cache.remove(account, known);
        }
    }

    @Override
    public void checkUsedKeys() {
        keepStored(INSTALLATION);
        if (stored.isLost(INSTALLATION)) {
            var _ = lost(INSTALLATION, _ -> true);
        }
        for (AccountId account : used.stream().limit(CHECKED).toList()) {
            used.remove(account);
            keepStored(account);
        }
    }

    @Override
    public boolean lacksKey(AccountId account) {
        if (config.keys().isEmpty()) {
            return false;
        }
        keepStored(account);
        boolean isLost = isLost(account);
        if (isLost) {
            var _ =
                    missing.ofAccount(
                            account,
                            () -> Cause.MISSING_KEY.otherwise(() -> !isLost(account), false));
        }
        return isLost;
    }

    /** The slow trial on all kinds of values is for what no log can show. */
    private boolean isLost(AccountId account) {
        boolean needsTrial = account.equals(INSTALLATION) || rows.row(account).isEmpty();
        return needsTrial
                ? chain().isPresent() && recovery().isLost(account)
                : stored.isLost(account);
    }

    @Override
    public void giveUp(AccountId account) {
        if (config.keys().isEmpty() || account.equals(INSTALLATION) || logs.isInUse(account)) {
            return;
        }
        keepStored(account);
        chain().filter(_ -> stored.mayBeLost(account))
                .ifPresent(it -> {
                    stored.replaceLost(account, it);
                    cache.remove(account);
                });
    }

    private SealingKey decrypt(DataKey key) {
        try {
            return new SealingKey(rows.decrypt(key).shared());
        } catch (MailException failure) {
            String masters = String.join(" or ", new TreeSet<>(key.forms().keySet()));
            missing.note(
                    key.account(),
                    MasterKeys.SETTING + " " + masters,
                    () -> isOver(key.account(), _ -> true));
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
