package io.culver.node.admin.sieve;

/** The bounds of absence notes and rules. All rules together must also fit into one script. */
final class FilterLimits {
    /** Characters of a note: with four octets each, it still fits into a script. */
    static final int TEXT = 10_000;

    /** Characters of a note's subject, of what a rule compares, and of an address. */
    static final int LINE = 254;

    /** Rules of an account: each message is compared with all. */
    static final int RULES = 100;

    private FilterLimits() {}
}
