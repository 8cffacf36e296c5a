package io.culver.accounts.limits;

/** The bounds of the addresses of groups, with their reasons. */
public final class GroupLimits {
    /**
     * Users of a group with an address: Postfix' standard {@code virtual_alias_expansion_limit}.
     */
    public static final int MEMBERS = 1_000;

    /** Addresses of one group: listing them takes a read for each. */
    public static final int ADDRESSES = 50;

    /** Addresses of groups in one domain: they are read together. */
    public static final int ADDRESSES_OF_DOMAIN = 5_000;

    /** Domains and addresses that a node caches: about 150 octets each. */
    public static final int CACHED = 100_000;

    private GroupLimits() {}
}
