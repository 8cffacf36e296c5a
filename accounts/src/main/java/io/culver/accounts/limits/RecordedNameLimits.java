package io.culver.accounts.limits;

import java.time.Duration;

/** The bounds of the records that lead from an account's id to its name, with their reasons. */
public final class RecordedNameLimits {
    /** Names of one account that are remembered. */
    public static final int PERIODS = 16;

    /** How long a node remembers the domain of an account. */
    public static final Duration DOMAIN_KEPT = Duration.ofSeconds(5);

    /** Accounts whose domain it remembers. */
    public static final int KNOWN_DOMAINS = 10_000;

    /** Slices of the directory whose names are recorded at once. */
    public static final int SLICES_AT_ONCE = 16;

    private RecordedNameLimits() {}
}
