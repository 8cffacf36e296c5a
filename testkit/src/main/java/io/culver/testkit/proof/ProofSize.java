package io.culver.testkit.proof;

/**
 * Proofs have their full size, unless {@code -Dproofs.small=true}. A stale proof fails at any size.
 */
public final class ProofSize {
    private static final boolean IS_SMALL = Boolean.getBoolean("proofs.small");

    private ProofSize() {}

    /** Small proofs run on machines of any speed, so only full ones may assert times. */
    public static boolean isFull() {
        return !IS_SMALL;
    }

    public static <T> T of(T small, T full) {
        return IS_SMALL ? small : full;
    }
}
