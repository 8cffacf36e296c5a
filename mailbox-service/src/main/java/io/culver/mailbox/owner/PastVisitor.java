package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.SkimmedChanges;
import io.culver.model.ModSeq;

/** Visits the entries of an account's past, oldest first. */
@FunctionalInterface
public interface PastVisitor {
    /** Visits an entry before it is applied. Returns false to stop; then it is not applied. */
    boolean visit(AccountState before, ModSeq seq, Entry entry);

    /**
     * Whether the states of {@link SkimmedChanges} are enough, also as the result of the replay.
     */
    default boolean skims() {
        return false;
    }
}
