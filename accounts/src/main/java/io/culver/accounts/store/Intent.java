package io.culver.accounts.store;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * An operation of several writes that has begun on an account.
 *
 * @param names those by which the directory may have the account. Of a rename, the old and the new
 *     one
 * @param attempt the one that has claimed it
 * @param freeFrom when another attempt may take it over
 * @param emailBlocks those in which an arrival may have written contents
 * @param removedFrom the email id from which on an erasure has deleted all contents; 0 if it has
 *     not begun
 */
public record Intent(
        AccountId account,
        Kind kind,
        List<LoginName> names,
        Instant since,
        UUID attempt,
        Instant freeFrom,
        List<Long> emailBlocks,
        long removedFrom) {
    public Intent {
        names = List.copyOf(names);
        emailBlocks = List.copyOf(emailBlocks);
    }

    /** One that no attempt has claimed. */
    public static Intent of(AccountId account, Kind kind, List<LoginName> names, Instant time) {
        return new Intent(account, kind, names, time, new UUID(0, 0), time, List.of(), 0);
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

        /** Whether it makes the rest of an interrupted operation needless. */
        public boolean supersedes(Kind earlier) {
            return (this == DELETE || this == DELETE_FOR_GOOD)
                    && switch (earlier) {
                        case UNDELETE, RENAME, SHARING, MEMBERSHIP, ARRIVAL -> true;
                        case DELETE, DELETE_FOR_GOOD, ERASURE, NONE -> false;
                    };
        }

        /** Whether it deletes rows that a later arrival may write again. */
        public boolean deletesContents() {
            return this == DELETE_FOR_GOOD || this == ARRIVAL || this == ERASURE;
        }
    }

    public Intent claimedBy(UUID other, Instant until) {
        return new Intent(account, kind, names, since, other, until, emailBlocks, removedFrom);
    }

    public Intent plus(long emailBlock) {
        return new Intent(
                account,
                kind,
                names,
                since,
                attempt,
                freeFrom,
                Stream.concat(emailBlocks.stream(), Stream.of(emailBlock)).toList(),
                removedFrom);
    }

    public Intent withRemovedFrom(long email) {
        return new Intent(account, kind, names, since, attempt, freeFrom, emailBlocks, email);
    }

    /** What remains of this intent at its end. */
    public Intent endedAt(Instant time) {
        return of(account, Kind.NONE, List.of(), time);
    }
}
