package io.culver.accounts.session;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.Clocks;
import io.culver.runtime.Locks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * The keys that sign grants. Each node makes its own, once a day, and reads those of the others by
 * their ids. So no login needs all ranges of a ring. Thread-safe.
 */
final class GrantKeys {
    /** How long a key signs. */
    static final Duration AGE = Duration.ofDays(1);

    /** How long a key is kept: longer than its last grants are valid, as nodes' clocks differ. */
    private static final Duration KEPT = AGE.multipliedBy(2);

    /** Reads in a second that may find no key, as forged grants cause them. */
    private static final int MISSES = 10;

    /** For a new key. Each attempt has another id, and so usually other replicas. */
    private static final int ATTEMPTS = 3;

    private final GrantRecords records;
    private final Clock clock;
    private final RandomGenerator random;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<UUID, Pair> known = new ConcurrentHashMap<>();
    private volatile Optional<Pair> own = Optional.empty();
    private Instant second = Instant.MIN;
    private int misses;

    GrantKeys(GrantRecords records, Clock clock, RandomGenerator random) {
        this.records = records;
        this.clock = clock;
        this.random = random;
    }

    /**
     * A key as it is used. Bouncy Castle's Ed25519 is ten times as fast as Java's.
     *
     * @param privateKey empty if this node cannot open it; the pair then only verifies
     */
    record Pair(
            UUID id,
            Instant created,
            Ed25519PublicKeyParameters publicKey,
            Optional<Ed25519PrivateKeyParameters> privateKey) {
        byte[] sign(byte[] message) {
            var signer = new Ed25519Signer();
            signer.init(true, privateKey.orElseThrow());
            signer.update(message, 0, message.length);
            return signer.generateSignature();
        }

        boolean isValid(byte[] signature, byte[] message) {
            var signer = new Ed25519Signer();
            signer.init(false, publicKey);
            signer.update(message, 0, message.length);
            return signer.verifySignature(signature);
        }
    }

    /** The key that signs now. */
    Pair current() {
        return fresh().orElseGet(this::renew);
    }

    private Optional<Pair> fresh() {
        return own.filter(it -> Clocks.isRecent(it.created(), AGE, clock.instant()));
    }

    private Pair renew() {
        return Locks.get(lock, () -> fresh().orElseGet(this::addAnywhere));
    }

    /** Replaces this node's key if other nodes could not read it. To be called regularly. */
    void checkOwn() {
        if (fresh().filter(it -> !isReadable(it.id())).isPresent()) {
            var _ = addAnywhere();
        }
    }

    private boolean isReadable(UUID id) {
        try {
            return records.findKey(id).isPresent();
        } catch (MailException _) {
            return false;
        }
    }

    /**
     * The key of this id. Reads the store for an unknown key, unless too many reads have found
     * none.
     */
    Optional<Pair> find(UUID id) {
        if (!known.containsKey(id) && mayRead()) {
            records.findKey(id).ifPresentOrElse(it -> known.put(id, decode(it)), this::countMiss);
        }
        return Optional.ofNullable(known.get(id)).filter(it -> !isOld(it.created()));
    }

    private synchronized boolean mayRead() {
        Instant now = clock.instant();
        if (now.isBefore(second) || !now.isBefore(second.plusSeconds(1))) {
            second = now;
            misses = 0;
        }
        return misses < MISSES;
    }

    private synchronized void countMiss() {
        misses++;
    }

    private boolean isOld(Instant created) {
        return Clocks.steady(clock).isOlder(created, KEPT);
    }

    /** Reads all keys. */
    void deleteOld() {
        known.values().removeIf(it -> isOld(it.created()));
        records.keys().stream()
                .filter(it -> isOld(it.created()))
                .forEach(it -> records.deleteKey(it.id()));
    }

    private Pair addAnywhere() {
        for (int attempt = 1; ; attempt++) {
            try {
                return add();
            } catch (MailException failure) {
                if (attempt == ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    private Pair add() {
        byte[] seed = new byte[Ed25519PrivateKeyParameters.KEY_SIZE];
        random.nextBytes(seed);
        var secret = new Ed25519PrivateKeyParameters(seed);
        var key =
                new GrantKey(
                        new UUID(random.nextLong(), random.nextLong()),
                        Instant.ofEpochMilli(clock.millis()),
                        Octets.wrap(secret.generatePublicKey().getEncoded()),
                        Octets.wrap(seed));
        records.addKey(key);
        Pair added = decode(key);
        known.put(key.id(), added);
        own = Optional.of(added);
        return added;
    }

    private static Pair decode(GrantKey key) {
        return new Pair(
                key.id(),
                key.created(),
                new Ed25519PublicKeyParameters(key.publicKey().toArray()),
                Optional.of(key.privateKey())
                        .filter(it -> it.size() == Ed25519PrivateKeyParameters.KEY_SIZE)
                        .map(it -> new Ed25519PrivateKeyParameters(it.toArray())));
    }
}
