package io.culver.proto;

import io.culver.model.Cause;
import io.culver.model.Neighbour;
import io.culver.model.Reason;
import io.culver.model.SignOnRefusal;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** A {@link Reason} as the value of a trailer: its kind, a colon, and its value. */
final class ReasonCodec {
    private ReasonCodec() {}

    static String encode(Reason reason) {
        return switch (reason) {
            case Reason.None() -> "none:";
            case Cause it -> "cause:" + it.name();
            case Neighbour it -> "neighbour:" + it.name();
            case SignOnRefusal it -> "sign-on:" + it.name();
            case Reason.AfterWrite(Reason failure) -> "after-write:" + encode(failure);
            case Reason.Late(Instant time) -> "late:" + time;
            case Reason.LockedOut(long maxAge) -> "locked-out:" + maxAge;
            case Reason.Unapproved(long request) -> "unapproved:" + request;
        };
    }

    /** A reason that only a later version knows is none. */
    static Reason decode(String encoded) {
        int colon = encoded.indexOf(':');
        String value = encoded.substring(colon + 1);
        try {
            return switch (encoded.substring(0, Math.max(colon, 0))) {
                case "cause" -> Cause.valueOf(value);
                case "neighbour" -> Neighbour.valueOf(value);
                case "sign-on" -> SignOnRefusal.valueOf(value);
                case "after-write" -> new Reason.AfterWrite(decode(value));
                case "late" -> new Reason.Late(Instant.parse(value));
                case "locked-out" -> new Reason.LockedOut(Long.parseLong(value));
                case "unapproved" -> new Reason.Unapproved(Long.parseLong(value));
                default -> Reason.NONE;
            };
        } catch (IllegalArgumentException | DateTimeParseException _) {
            return Reason.NONE;
        }
    }
}
