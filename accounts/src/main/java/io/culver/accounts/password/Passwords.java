package io.culver.accounts.password;

import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.runtime.Parallel;
import io.culver.runtime.memory.HeapShare;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Hashes and verifies passwords. Bounds the processor time and memory that a flood of logins can
 * use. Thread-safe.
 */
public final class Passwords implements AutoCloseable {
    /** The order in which new passwords are hashed. */
    public enum Urgency {
        /** An operator waits for this one. */
        SINGLE(0),
        /** One of many in a file. */
        BULK(1);

        private final int position;

        Urgency(int position) {
            this.position = position;
        }
    }

    /** The default time: a phone that polls costs one hash a day. */
    public static final Duration REMEMBERED = Duration.ofDays(1);

    private final Argon2 argon2;
    private final HashingPool logins;
    private final HashingPool newPasswords;
    private final VerifiedCredentials verified;

    /** Verifications that wait or run, by their credential; each has a call that waits for it. */
    private final Map<Octets, FutureTask<Optional<PasswordHash>>> underWay =
            new ConcurrentHashMap<>();

    private final Timer hashing;

    /**
     * Creates the service, with an empty cache.
     *
     * @param random must be cryptographically secure
     * @param hashMemory the memory that one hash takes
     * @param hashingThreads hashes at a time; new passwords take turns with logins, so that neither
     *     kind waits for the other's queue
     * @param remembered how long a password needs no hash after it was verified, or a session
     *     renewed
     */
    public Passwords(
            Clock clock,
            RandomGenerator random,
            DataSize hashMemory,
            int hashingThreads,
            Duration remembered,
            MeterRegistry meters) {
        argon2 = new Argon2(random, hashMemory);
        var cores = new Semaphore(hashingThreads, true);
        int queue = hashingThreads * AccountLimits.HASHING_QUEUE;
        logins = new HashingPool(hashingThreads, cores, queue, AccountLimits.HASHING_WAIT);
        newPasswords = HashingPool.patient(Math.ceilDiv(hashingThreads, 4), cores);
        verified = new VerifiedCredentials(clock, remembered, HeapShare.VERIFIED_PASSWORDS.size());
        // An alarm on a counter misses the first refusals unless the counter exists before them.
        meters.counter("culver_limit_hits_total", "limit", "hashing-wait");
        hashing = meters.timer("culver_password_hash_seconds");
        Gauge.builder("culver_password_waiting", logins, HashingPool::waiting).register(meters);
    }

    /**
     * Hashes a new password; waits for its turn, however long that takes. Fails with {@code
     * INVALID} if it is empty or too long.
     */
    public PasswordHash hash(Secret password) {
        return hash(password, Urgency.SINGLE);
    }

    /** The hash to store for what an operator gives. Fails with {@code INVALID}. */
    public PasswordHash hash(Credential credential, Urgency urgency) {
        return switch (credential) {
            case Credential.Password(var secret) -> hash(secret, urgency);
            case Credential.Hash(var written) -> HashSchemes.accept(written);
        };
    }

    /** Fails as {@link #hash(Credential, Urgency)} would, without its cost. */
    public static void check(Credential credential) {
        switch (credential) {
            case Credential.Password(var secret) -> requireAcceptable(secret);
            case Credential.Hash(var written) -> HashSchemes.accept(written);
        }
    }

    private static void requireAcceptable(Secret password) {
        if (!isAcceptable(password)) {
            throw new MailException(
                    MailError.INVALID, "A password must have 1 to 1,024 octets in UTF-8");
        }
    }

    private PasswordHash hash(Secret password, Urgency urgency) {
        requireAcceptable(password);
        return newPasswords.run(
                urgency.position,
                () -> hashing.record(() -> argon2.hash(OpaqueString.of(password))));
    }

    /** As {@link Argon2#ofNobody}. */
    public PasswordHash ofNobody() {
        return argon2.ofNobody();
    }

    /**
     * Returns the hash to store for this password, or nothing if the password is wrong. The result
     * is the stored hash, unless another system made that or it has digits other than ASCII's. A
     * password is not hashed while it is in the cache of verified ones. Fails with {@code
     * UNAVAILABLE} if there are too many logins.
     *
     * @param position as of {@code LoginOrder.position}
     */
    public Optional<PasswordHash> verify(DirectoryEntry entry, Secret password, int position) {
        if (!isAcceptable(password)) {
            return Optional.empty();
        }
        Octets credential = VerifiedCredentials.keyOf(entry, password);
        return verified.contains(credential)
                ? Optional.of(entry.hash())
                : verifyOnce(
                        credential,
                        () ->
                                logins.run(
                                        position,
                                        () -> verifyWithThread(entry, password, credential)));
    }

    /**
     * Clients open several connections at once: these share one hash and one place in the queue.
     */
    private Optional<PasswordHash> verifyOnce(
            Octets credential, Callable<Optional<PasswordHash>> verification) {
        var own = new FutureTask<>(verification);
        FutureTask<Optional<PasswordHash>> shared = underWay.computeIfAbsent(credential, _ -> own);
        if (shared.equals(own)) {
            own.run();
            underWay.remove(credential);
        }
        return Parallel.await(shared);
    }

    /**
     * As {@link #verify}, but without the cache, so that the time does not reveal whether the
     * password is right.
     */
    public Optional<PasswordHash> verifyAfresh(
            DirectoryEntry entry, Secret password, int position) {
        return isAcceptable(password)
                ? logins.run(position, () -> compare(entry, password))
                : Optional.empty();
    }

    /** Runs another slow step of a login on a hashing thread. Fails as {@link #verify}. */
    public <T> T derive(Supplier<T> step) {
        return logins.run(0, step::get);
    }

    /** As {@link #derive}, for a password that an operator has set: takes no thread of logins. */
    public <T> T deriveForNew(Supplier<T> step) {
        return newPasswords.run(Urgency.SINGLE.position, step::get);
    }

    /**
     * Whether what an operator's file has is the stored password. A hash cannot be compared with
     * one of Culver's own, and counts as the same then.
     */
    public boolean isSame(PasswordHash stored, Credential credential) {
        return switch (credential) {
            case Credential.Password(var secret) ->
                    isAcceptable(secret)
                            && newPasswords.run(
                                    Urgency.BULK.position, () -> matches(stored, secret));
            case Credential.Hash(var written) ->
                    HashSchemes.accept(written).equals(stored) || isCurrent(mended(stored));
        };
    }

    /** Whether a stored hash has the kind and cost of {@link #hash}. */
    public boolean isCurrent(PasswordHash stored) {
        return argon2.isCurrent(stored);
    }

    /** Adds a password that was just set to the cache of verified ones. */
    public void remember(DirectoryEntry entry, Secret password) {
        verified.add(VerifiedCredentials.keyOf(entry, password));
    }

    /**
     * Keeps a password in the cache while it has sessions.
     *
     * @param credential from {@code Authenticator}, at any node; never a value of a front end's
     *     choice
     */
    public void remember(Octets credential) {
        verified.add(credential);
    }

    /** Checks the cache again, as the credential may have been added during the wait. */
    private Optional<PasswordHash> verifyWithThread(
            DirectoryEntry entry, Secret password, Octets credential) {
        if (verified.contains(credential)) {
            return Optional.of(entry.hash());
        }
        Optional<PasswordHash> current = compare(entry, password);
        current.ifPresent(hash -> {
            verified.add(credential);
            remember(entry.with(hash), password);
        });
        return current;
    }

    private Optional<PasswordHash> compare(DirectoryEntry entry, Secret password) {
        boolean matches = matches(entry.hash(), password);
        PasswordHash current = current(entry.hash(), password);
        return matches ? Optional.of(current) : Optional.empty();
    }

    /**
     * Returns the stored hash if it is Culver's own, otherwise a new one. Wrong passwords are
     * hashed, too: otherwise the quick hashes of some systems would reveal which login names exist.
     */
    private PasswordHash current(PasswordHash stored, Secret password) {
        PasswordHash mended = mended(stored);
        if (isCurrent(mended)) {
            return mended;
        }
        Secret prepared = OpaqueString.of(password);
        Optional<byte[]> salt = Argon2.saltOf(mended); // keeps its mark
        return hashing.record(
                () -> salt.isPresent() ? argon2.hash(prepared, salt.get()) : argon2.hash(prepared));
    }

    /**
     * Tells a password from the account's others, and helps nobody to guess it. It stays when the
     * hash is upgraded. Empty for a hash of another system, which the first login replaces.
     */
    public static String markOf(PasswordHash stored) {
        return stored.equals(PasswordHash.NONE)
                ? "none"
                : Argon2.saltOf(stored).map(LoginBasis::mark).orElse("");
    }

    private static PasswordHash mended(PasswordHash stored) {
        return new PasswordHash(PhcString.withAsciiDigits(stored.phc()));
    }

    private boolean matches(PasswordHash stored, Secret password) {
        PasswordVerifier verifier = HashSchemes.verifier(stored);
        return OpaqueString.hashedForms(password).stream()
                .anyMatch(form -> hashing.record(() -> verifier.matches(form)));
    }

    private static boolean isAcceptable(Secret password) {
        return password.length() > 0 && password.length() <= AccountLimits.PASSWORD_OCTETS;
    }

    @Override
    public void close() {
        logins.close();
        newPasswords.close();
    }
}
