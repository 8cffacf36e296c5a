package io.culver.node.feature.standby.rescue;

/** The bounds of a rescue. */
public final class RescueLimits {
    /** Accounts and records in one call. A row can have 256 KiB. */
    public static final int SURVEYED = 500;

    /** Messages or rights in one commit, which also has the mark. */
    public static final int PER_COMMIT = 50;

    /** Unreadable messages at which an account's rescue stops, as its mark lists them. */
    public static final int UNREADABLE = 1_000;

    /** Outcomes that the command shows. The nodes log all. */
    public static final int NAMED = 200;

    /** Characters of commands after which a node sends them to the leading one. */
    public static final int REPORT_LENGTH = 256 * 1024;

    /** Ranges of slices that a node works on at the same time. */
    static final int RANGES_AT_ONCE = 2;

    private RescueLimits() {}
}
