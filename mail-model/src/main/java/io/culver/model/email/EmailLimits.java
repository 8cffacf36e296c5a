package io.culver.model.email;

/** The bounds of JMAP that both front ends and mailbox nodes know. */
public final class EmailLimits {
    /** Objects that one call gets by their ids, and changes that it returns. */
    public static final int OBJECTS = 2_000;

    /** Ids in a page of a query, and changes of its result. */
    public static final int QUERIED = 10_000;

    /** Conditions and operators of a filter. Each is tested on each email. */
    public static final int CONDITIONS = 200;

    /** Nested operators: Protocol Buffers read 100 levels, and each takes two. */
    public static final int DEPTH = 32;

    /** Comparators of one query. */
    public static final int COMPARATORS = 16;

    /** Objects that one call changes. */
    public static final int CHANGED = 500;

    /**
     * Mailboxes of an email, and mailboxes that swap names: each takes up to three of a commit's 64
     * entries.
     */
    public static final int MAILBOXES = 20;

    private EmailLimits() {}
}
