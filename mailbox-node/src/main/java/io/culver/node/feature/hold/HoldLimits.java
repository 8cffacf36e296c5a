package io.culver.node.feature.hold;

import java.time.Duration;

/** The bounds of legal holds. */
final class HoldLimits {
    /** Of a matter. A request names them all in one row. */
    static final int ACCOUNTS = 1_000;

    /** All matters share a section, which a customer must not fill. */
    static final int MATTERS_OF_DOMAIN = 100;

    /**
     * Of an account. A domain's and the installation's count apart, so that neither can block or
     * detect the other's.
     */
    static final int HOLDS = 50;

    /** Of one officer in a matter, that are not yet used. */
    static final int REQUESTS = 20;

    /** Of a request's arguments as JSON. */
    static final int ARGUMENT_LENGTH = 16_000;

    /** The latest ones, that {@code hold show} has. */
    static final int SHOWN_ACTIONS = 50;

    /** For approving a request, then for using the approval, and then for resuming the work. */
    static final Duration VALIDITY = Duration.ofDays(7);

    /** By how much the clocks of sound nodes can differ. */
    static final Duration SKEW = Duration.ofHours(1);

    /** How many times its quota an account may keep without an alarm. */
    static final int QUOTAS = 10;

    /** A refusal must fit into the headers of gRPC. */
    static final int NAMED_IN_REFUSAL = 25;

    private HoldLimits() {}
}
