package io.culver.mailbox.owner;

/**
 * The heap size of one account, which follows it as it is loaded, grows and shrinks. Thread-safe.
 */
final class AccountWeight {
    /** An account is weighed again when it has changed by this part of its size. */
    private static final int TOLERANCE = 16;

    private final Runnable onChange;
    private volatile long octets = HeapEstimate.EMPTY;

    /** The rough estimate when the account was last weighed; zero before it is loaded. */
    private volatile long roughly;

    AccountWeight(Runnable onChange) {
        this.onChange = onChange;
    }

    long octets() {
        return octets;
    }

    /** Weighs the account if it has changed enough. To be called after each load and change. */
    void follow(LoadedAccount now) {
        if (Math.abs(HeapEstimate.roughly(now) - roughly) > roughly / TOLERANCE) {
            weigh(now);
        }
    }

    void weigh(LoadedAccount now) {
        roughly = HeapEstimate.roughly(now);
        octets = HeapEstimate.of(now);
        onChange.run();
    }

    void weigh(OutlinedAccount now) {
        octets = HeapEstimate.of(now);
        onChange.run();
    }
}
