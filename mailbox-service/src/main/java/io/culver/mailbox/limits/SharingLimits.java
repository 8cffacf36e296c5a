package io.culver.mailbox.limits;

/** The bounds of mailboxes that are shared with others, with their reasons. */
public final class SharingLimits {
    /** Entries in the access control list of one mailbox. */
    public static final int ACL_ENTRIES = 100;

    /** Entries in all access control lists of an account: every checkpoint writes them. */
    public static final long ALL_ACL_ENTRIES = 50_000;

    /**
     * Ranges of messages that users have seen, in a mailbox where each has a \Seen of their own.
     * Each takes 16 octets in memory, and every checkpoint writes them.
     */
    public static final int SEEN_RANGES = 500_000;

    /** Mailboxes of others in the response for one's own account: well below gRPC's 4 MiB. */
    public static final int SHARED_LISTED = 5_000;

    private SharingLimits() {}
}
