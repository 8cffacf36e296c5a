package io.culver.imap.store;

import io.culver.model.ModSeq;
import java.util.Optional;

/**
 * What the caller of a STORE reads next, so that one call can return it with the result.
 *
 * @param since as in {@link OpenMailbox#expunge(UidSet, Optional)}
 * @param isSilent whether the changes leave out this one
 */
public record AfterStore(Rows rows, Optional<ModSeq> since, boolean isSilent) {
    public static final AfterStore NOTHING = new AfterStore(Rows.NONE, Optional.empty(), false);

    /** The messages whose rows are read. */
    public enum Rows {
        NONE,
        CHANGED,
        ALL
    }
}
