package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * An operation of several writes that has begun on an account.
 *
 * @param names those by which the directory may have the account. Of a rename, the old and the new
 *     one
 * @param attempt the one that has claimed it
 * @param freeFrom when another attempt may take it over
 */
public record Intent(
        AccountId account,
        Kind kind,
        List<LoginName> names,
        Instant since,
        UUID attempt,
        Instant freeFrom) {
    public Intent {
        names = List.copyOf(names);
    }

    /** What is done. The names are a stored format. */
    public enum Kind {
        DELETE,
        DELETE_FOR_GOOD,
        UNDELETE,
        RENAME,

        /** A change of how guests find the account's mailboxes. */
        SHARING,

        /** Joining or leaving the group that is the intent's last name. */
        MEMBERSHIP,

        /** An unpack or a move. */
        ARRIVAL,

        ERASURE,

        /** Nothing is left to do. The row only makes a node with a slower clock wait. */
        NONE;

        /** Whether it deletes rows that a later arrival may write again. */
        public boolean deletesContents() {
            return this == DELETE_FOR_GOOD || this == ARRIVAL || this == ERASURE;
        }
    }

    public Intent claimedBy(UUID other, Instant until) {
        return new Intent(account, kind, names, since, other, until);
    }

    /** What remains of this intent at its end. */
    public Intent endedAt(Instant time) {
        return new Intent(account, Kind.NONE, List.of(), time, attempt, time);
    }
}
