package io.culver.sieve.delivery;

/**
 * The limits of one run of a script that operators set. A script that exceeds one fails.
 *
 * @param steps a command, a test or a compared character is one
 * @param redirects addresses to which it may redirect a message
 * @param bodyChars of a body that a test compares at once; {@code :contains} has no such limit
 */
public record RunLimits(long steps, int actions, int redirects, int bodyChars) {
    /**
     * Actions and redirects as in Pigeonhole. All steps together usually take less than a second.
     */
    public static final RunLimits STANDARD = new RunLimits(100_000_000, 32, 4, 4 << 20);
}
