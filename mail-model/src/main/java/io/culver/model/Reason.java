package io.culver.model;

import java.io.Serializable;
import java.time.Instant;
import java.util.Optional;

/**
 * Why a request was refused, more exactly than its {@link MailError} says. Code decides by the
 * reason; the text is for people.
 *
 * <p>Nodes of 0.7 know no reasons, and recognize these refusals by their texts. So the texts must
 * stay as they are while 0.7 can be a neighbour.
 */
public sealed interface Reason extends Serializable
        permits Cause,
                Neighbour,
                SignOnRefusal,
                Reason.None,
                Reason.AfterWrite,
                Reason.Late,
                Reason.LockedOut,
                Reason.Unapproved {
    Reason NONE = new None();

    /** The error says all that a caller can act on. */
    record None() implements Reason {}

    /** The request failed after it had written something, and the text says so. */
    record AfterWrite(Reason failure) implements Reason {}

    /** The request arrived after its time limit, by the clock of the node. */
    record Late(Instant timeOfNode) implements Reason {
        public MailException refusal() {
            return new MailException(
                    MailError.UNAVAILABLE,
                    this,
                    "the request arrived after its time limit, at " + timeOfNode);
        }
    }

    /**
     * The identity provider has not authenticated the user since their lock-out.
     *
     * @param maxAge in seconds, with which the login can begin again
     */
    record LockedOut(long maxAge) implements Reason {
        public MailException refusal(Optional<Instant> authenticated) {
            String time = authenticated.map(Instant::toString).orElse("missing");
            String detail = "needs max_age=%s, and auth_time is %s".formatted(maxAge, time);
            return SignOnRefusal.LOCKED_OUT.because(detail).withReason(this);
        }
    }

    /** A command about a legal hold has made a request, which waits for a second officer. */
    record Unapproved(long request) implements Reason {
        public MailException refusal(String matter) {
            return new MailException(
                    MailError.CANNOT,
                    this,
                    "request %s waits for a second officer: after their 'hold approve %s %s', repeat this command"
                            .formatted(request, matter, request));
        }
    }
}
