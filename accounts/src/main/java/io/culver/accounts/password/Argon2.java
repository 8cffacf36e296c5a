package io.culver.accounts.password;

import io.culver.accounts.store.PasswordHash;
import io.culver.model.DataSize;
import io.culver.model.Optionals;
import io.culver.model.Secret;
import java.lang.ref.SoftReference;
import java.security.MessageDigest;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.BlockPool;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.FixedBlockPool;
import org.bouncycastle.crypto.params.Argon2Parameters;

/** Argon2, the memory-hard password hash. New hashes are Argon2id. RFC 9106 */
final class Argon2 {
    /** OWASP's minimum, together with 19 MiB of memory. */
    private static final int PASSES = 2;

    private static final int LANES = 1;
    private static final int SALT_OCTETS = 16;
    private static final int HASH_OCTETS = 32;

    /** Blocks of 1 KiB: enough for Culver's own hashes. */
    private static final int POOLED_BLOCKS = 20 * 1024;

    /**
     * The memory of hashes that have ended: at most as many as ran at a time. The JVM frees it if
     * it is unused or the heap is short.
     */
    private static final Deque<SoftReference<BlockPool>> unused = new ConcurrentLinkedDeque<>();

    private final RandomGenerator random;
    private final PhcString.Cost cost;

    /**
     * Creates a hasher.
     *
     * @param random for salts; must be cryptographically secure
     * @param memory of one hash
     */
    Argon2(RandomGenerator random, DataSize memory) {
        this.random = random;
        cost = new PhcString.Cost(Math.toIntExact(memory.octets() / 1024), PASSES, LANES);
    }

    PasswordHash hash(Secret password) {
        byte[] salt = new byte[SALT_OCTETS];
        random.nextBytes(salt);
        return hash(password, salt);
    }

    PasswordHash hash(Secret password, byte[] salt) {
        byte[] hash = derive(password, PhcString.Kind.ARGON2ID, cost, salt, HASH_OCTETS);
        return new PhcString(PhcString.Kind.ARGON2ID, cost, salt, hash).toPasswordHash();
    }

    /**
     * A hash of the same kind that nobody knows a password for. It takes as long to verify as
     * others, but no time to make.
     */
    PasswordHash ofNobody() {
        byte[] salt = new byte[SALT_OCTETS];
        random.nextBytes(salt);
        byte[] hash = new byte[HASH_OCTETS];
        random.nextBytes(hash);
        return new PhcString(PhcString.Kind.ARGON2ID, cost, salt, hash).toPasswordHash();
    }

    /** Whether a stored hash has the kind and cost of {@link #hash}. */
    boolean isCurrent(PasswordHash stored) {
        return stored.phc().startsWith(PhcString.prefix(PhcString.Kind.ARGON2ID, cost));
    }

    /** The salt of an Argon2 hash, if it is as good as a new one. */
    static Optional<byte[]> saltOf(PasswordHash stored) {
        return Optionals.ifValid(() -> PhcString.parse(stored.phc()).salt())
                .filter(it -> it.length >= SALT_OCTETS);
    }

    static PasswordVerifier verifier(PhcString expected) {
        return password ->
                MessageDigest.isEqual(
                        expected.hash(),
                        derive(
                                password,
                                expected.kind(),
                                expected.cost(),
                                expected.salt(),
                                expected.hash().length));
    }

    private static byte[] derive(
            Secret password, PhcString.Kind kind, PhcString.Cost cost, byte[] salt, int octets) {
        return Sodium.INSTALLED
                .flatMap(it -> it.derive(password, kind, cost, salt, octets))
                .orElseGet(() -> deriveInJava(password, kind, cost, salt, octets));
    }

    static byte[] deriveInJava(
            Secret password, PhcString.Kind kind, PhcString.Cost cost, byte[] salt, int octets) {
        BlockPool memory =
                Optional.ofNullable(unused.pollFirst())
                        .map(SoftReference::get)
                        .orElseGet(() -> new FixedBlockPool(POOLED_BLOCKS));
        int type =
                switch (kind) {
                    case ARGON2I -> Argon2Parameters.ARGON2_i;
                    case ARGON2ID -> Argon2Parameters.ARGON2_id;
                };
        var generator = new Argon2BytesGenerator();
        generator.init(
                new Argon2Parameters.Builder(type)
                        .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                        .withMemoryAsKB(cost.memoryKib())
                        .withIterations(cost.passes())
                        .withParallelism(cost.lanes())
                        .withSalt(salt)
                        .withBlockPool(memory)
                        .build());
        byte[] hash = new byte[octets];
        generator.generateBytes(password.reveal(), hash);
        unused.addFirst(new SoftReference<>(memory));
        return hash;
    }
}
