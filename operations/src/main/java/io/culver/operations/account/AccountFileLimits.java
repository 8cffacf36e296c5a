package io.culver.operations.account;

/** The bounds of files of accounts. */
final class AccountFileLimits {
    /** A node has the whole file in memory. Enough for 200,000 accounts with long hashes. */
    static final int OCTETS = 32 << 20;

    /** A node remembers the names of each line, to find those that occur twice. */
    static final int LINES = 250_000;

    /** Lines that are worked on at once: each waits for the store most of the time. */
    static final int AT_ONCE = 100;

    /** Refusals in a result; a file has the rest. */
    static final int REFUSALS = 100;

    /** The octets of their names and reasons, as the result of a task is stored in one row. */
    static final int REFUSAL_OCTETS = 12_000;

    /** Of a name or a reason, which quote the file. */
    static final int TEXT_LENGTH = 300;

    private AccountFileLimits() {}
}
