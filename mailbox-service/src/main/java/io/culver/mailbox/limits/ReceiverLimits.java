package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds that all receivers of the logs share, with their reasons. */
public final class ReceiverLimits {
    /**
     * Accounts that wait for one receiver in a node's memory. Further ones wait in the store for
     * the next listing.
     */
    public static final int WAITING_ACCOUNTS = 10_000;

    /**
     * Waiting accounts that keep a state with messages on the heap, which saves reading a
     * checkpoint.
     */
    public static final int BOOKMARKS = 100;

    /** Failures of the store after which an account is left to the next listing. */
    public static final int STORE_ATTEMPTS = 5;

    /** The pause after each of them. */
    public static final Duration STORE_PAUSE = Duration.ofMillis(100);

    /** Attempts to change a position that others change, too. */
    public static final int LOST_RACES = 20;

    /**
     * Time between two listings of the accounts with a position: 1,024 reads by all nodes together.
     */
    public static final Duration BETWEEN_LISTINGS = Duration.ofMinutes(5);

    /** The same after the nodes have changed, or a listing was not complete. */
    public static final Duration LISTING_SOON = Duration.ofSeconds(20);

    /** How long a node that stops waits until its positions are stored. */
    public static final Duration CLOSING_TIME = Duration.ofSeconds(5);

    /** Slices of positions that one listing reads at the same time. */
    public static final int SLICES_AT_ONCE = 16;

    private ReceiverLimits() {}
}
