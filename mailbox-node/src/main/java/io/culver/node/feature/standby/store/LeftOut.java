package io.culver.node.feature.standby.store;

import io.culver.model.LoginName;
import io.culver.node.feature.standby.link.RecordKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An account or a record for which the time of completeness does not hold. Its fields are stored.
 *
 * @param complete its own time; absent if it was never complete
 * @param missing email ids whose contents the primary could not send
 * @param copied the email id up to which an unfinished copy has its contents
 */
public record LeftOut(
        RecordKey key,
        Optional<LoginName> account,
        Cause cause,
        String reason,
        Optional<Instant> complete,
        List<Long> missing,
        long copied) {
    public enum Cause {
        /** The next pass continues. */
        UNFINISHED,
        /** It may pass by itself. */
        FAILED,
        /** The standby protects its past, until an operator decides. */
        REFUSED,
        /** The same, and the primary has another log. */
        FORKED,
        /** An operator has given up the standby's copy. */
        DISCARDED,

        /** The same under legal hold, after the copy was packed. */
        PACKED
    }

    public static LeftOut of(
            RecordKey key,
            Optional<LoginName> account,
            Cause cause,
            String reason,
            Optional<Instant> complete) {
        return new LeftOut(key, account, cause, reason, complete, List.of(), 0);
    }

    public String name() {
        return account.map(LoginName::value).orElseGet(key::toString);
    }

    /** Whether it is a copy that only needs time. */
    public boolean isUnderWay() {
        return cause == Cause.UNFINISHED || isGivenUp();
    }

    /** Whether the next pass replaces the standby's copy. */
    public boolean isGivenUp() {
        return cause == Cause.DISCARDED || cause == Cause.PACKED;
    }

    /** Whether only an operator's decision ends it. */
    public boolean waitsForReinit() {
        return cause == Cause.FORKED || cause == Cause.REFUSED;
    }
}
