package io.culver.mailbox.domain;

import io.culver.model.Actor;
import io.culver.model.OpId;
import io.culver.model.Origin;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One entry of an account's log: a change, its time and the request that caused it. The sequence
 * number that it gets when it is committed is the mod-sequence of all that it touches.
 *
 * @param request digest of the request
 * @param time to the millisecond
 * @param actor who made the request
 * @param origin the session in which they made it
 */
public record Entry(
        OpId op, RequestDigest request, Instant time, Actor actor, Origin origin, Change change) {
    public Entry {
        time = time.truncatedTo(ChronoUnit.MILLIS);
    }

    /** The entry for a change that was decided on a request, without an origin. */
    public Entry(OpId op, Request request, Instant time, Actor actor, Change change) {
        this(op, RequestDigest.of(request), time, actor, Origin.UNKNOWN, change);
    }

    public Entry with(Origin other) {
        return new Entry(op, request, time, actor, other, change);
    }
}
