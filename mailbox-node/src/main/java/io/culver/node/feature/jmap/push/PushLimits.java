package io.culver.node.feature.jmap.push;

import java.time.Duration;

/** The bounds of Web Push. RFC 8620 §8.6 */
final class PushLimits {
    /** Of one account. */
    static final int SUBSCRIPTIONS = 16;

    /** Of one account: each calls an address that nobody has verified. */
    static final int CREATED_PER_HOUR = 20;

    static final Duration AGE = Duration.ofDays(7);

    /** How long marks and guests' entries last. The further day saves a write at each renewal. */
    static final Duration MARKED = AGE.plusDays(1);

    /** That get the pushes of one account. Each costs a few reads and a call for each change. */
    static final int GUESTS = 1_000;

    /** How long a request waits for its user to be entered at shared accounts. */
    static final Duration ENTERING = Duration.ofSeconds(1);

    /** Characters of an address, and of a device's id with its types. */
    static final int TEXT = 2_000;

    /** Characters of a state: push services need not take more than 4,096 octets. RFC 8030 §7.2 */
    static final int STATE = 3_550;

    /** Changes within this time become one push. */
    static final Duration BETWEEN = Duration.ofSeconds(1);

    /** After a refusal; it doubles with each further one. */
    static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

    static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** Of one push, within about five minutes. The next change begins anew. */
    static final int ATTEMPTS = 7;

    /**
     * Accounts whose pushes a node sends or delays at once, and as many guests. Those of others are
     * dropped.
     */
    static final int ACCOUNTS = 10_000;

    /** Push services whose tokens and refusals a node remembers. */
    static final int SERVICES = 10_000;

    /** How long one token is sent. Apple wants a new one at most hourly. */
    static final Duration TOKEN_USE = Duration.ofHours(6);

    private PushLimits() {}
}
