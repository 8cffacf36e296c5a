package io.culver.accounts.session;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.model.Octets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * The keys that sign grants. All nodes share them in the store. Once the newest key is a day old,
 * the next node that signs makes a new one. Two nodes may do so at the same time, which does no
 * harm. Thread-safe.
 */
final class GrantKeys {
    /** How long a key signs. */
    static final Duration AGE = Duration.ofDays(1);

    /** How long a key is kept: longer than its last grants are valid, as nodes' clocks differ. */
    private static final Duration KEPT = AGE.multipliedBy(2);

    /** Reads of the store in a second because of unknown keys. New keys need only a few. */
    private static final int READS = 10;

    private final GrantRecords records;
    private final Clock clock;
    private final RandomGenerator random;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Map<UUID, Pair> known = Map.of();
    private Instant second = Instant.MIN;
    private int reads;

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
        return newest().orElseGet(() -> {
            lock.lock();
            try {
                read();
                return newest().orElseGet(this::add);
            } finally {
                lock.unlock();
            }
        });
    }

    private Optional<Pair> newest() {
        Instant oldest = clock.instant().minus(AGE);
        return known.values().stream()
                .filter(it -> it.privateKey().isPresent() && it.created().isAfter(oldest))
                .max(Comparator.comparing(Pair::created));
    }

    /** The key of this id. Reads the store for an unknown key, unless too many are unknown. */
    Optional<Pair> find(UUID id) {
        if (!known.containsKey(id)) {
            lock.lock();
            try {
                if (!known.containsKey(id) && mayRead()) {
                    read();
                }
            } finally {
                lock.unlock();
            }
        }
        return Optional.ofNullable(known.get(id));
    }

    private boolean mayRead() {
        Instant now = clock.instant();
        if (!now.isBefore(second.plusSeconds(1))) {
            second = now;
            reads = 0;
        }
        reads++;
        return reads <= READS;
    }

    /** Reads all keys, and deletes old ones. */
    private void read() {
        Instant oldest = clock.instant().minus(KEPT);
        Map<UUID, Pair> found = new HashMap<>();
        for (GrantKey key : records.keys()) {
            if (key.created().isBefore(oldest)) {
                records.deleteKey(key.id());
            } else {
                found.put(key.id(), decode(key));
            }
        }
        known = Map.copyOf(found);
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
        Map<UUID, Pair> more = new HashMap<>(known);
        more.put(key.id(), added);
        known = Map.copyOf(more);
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
