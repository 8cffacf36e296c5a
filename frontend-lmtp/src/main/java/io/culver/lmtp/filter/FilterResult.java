package io.culver.lmtp.filter;

/** What the MTA is told after a script has run. */
public sealed interface FilterResult {
    /** Culver has taken the message, also if the script has discarded it. */
    record Accepted() implements FilterResult {}

    /** The MTA returns the message to its sender. RFC 5429 §2.1.1 */
    record Refused(String reason) implements FilterResult {}
}
