package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of accounts that take heap beyond their share, as they come and go. */
public final class MemoryLimits {
    /** Accounts that are loaded concurrently, as long as they fit into the share together. */
    public static final int LOADS_AT_ONCE = 32;

    /** How long a load waits for its turn before it is refused. */
    public static final Duration LOAD_WAIT = Duration.ofSeconds(10);

    /**
     * Accounts that may exceed the share because they wait for commits. From this number on, loads
     * wait; a few large accounts that are always busy must not lock out all others.
     */
    public static final int BUSY_BEYOND_SHARE = 32;

    /** Evicted accounts that write a checkpoint. Further ones are dropped without one. */
    public static final int CHECKPOINTS_AT_EVICTION = 16;

    /** Evicted accounts whose outline is being stored. Further ones are dropped without one. */
    public static final int OUTLINES_AT_EVICTION = 128;

    /**
     * The largest stored outline: some 2,000 mailboxes, or a filter that remembers all the ids that
     * it may. Each delivery reads and writes it.
     */
    public static final int OUTLINE_OCTETS = 128 * 1024;

    /** Damaged accounts that a node remembers. It finds further ones again when they are used. */
    public static final int DAMAGED_ACCOUNTS = 10_000;

    /** The heap of the unused email ids of one evicted account. */
    public static final int SPARE_IDS_OCTETS = 256;

    /** Evicted accounts that keep their unused email ids, however small the heap is. */
    public static final int LEAST_SPARE_IDS = 10_000;

    private MemoryLimits() {}
}
