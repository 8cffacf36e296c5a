package io.culver.node.admin.account;

/** The bounds of files of accounts. */
final class AccountFileLimits {
    /** Of a preview, and of all files over HTTP. Enough for 200,000 accounts with long hashes. */
    static final int OCTETS = 32 << 20;

    /** Of the same files. A preview remembers all names, to find those that occur twice. */
    static final int LINES = 250_000;

    /** Names and domains that other work remembers. Of later ones, the store knows enough. */
    static final int REMEMBERED = LINES;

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
