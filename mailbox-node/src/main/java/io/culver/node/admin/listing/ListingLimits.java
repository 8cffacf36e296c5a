package io.culver.node.admin.listing;

/** What one call of a list reads at most, however many accounts there are. */
public final class ListingLimits {
    /** Batches of one call. Each is of one domain, or of the whole directory. */
    public static final int BATCHES = 5;

    /** Accounts of a batch that is filtered by nothing but the rows of one scan. */
    public static final int SCANNED = 2_000;

    /** Accounts of a batch that is filtered by further reads for each. */
    public static final int EXAMINED = 200;

    /** Domains in which {@code account find} tries its text as a name. */
    public static final int GUESSED_DOMAINS = 20;

    /** Accounts that a search for a person's name returns. */
    public static final int PEOPLE = 100;

    private ListingLimits() {}
}
