package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.model.ModSeq;
import java.time.Instant;

/**
 * Passes entries on from the first one after a time. Older ones may be swept, not yet swept, or
 * under a legal hold, and nobody must be able to tell which.
 */
final class ShownEntries implements PastVisitor {
    private final Instant begin;
    private final PastVisitor visitor;
    private boolean hasBegun;

    ShownEntries(Instant begin, PastVisitor visitor) {
        this.begin = begin;
        this.visitor = visitor;
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        hasBegun |= entry.time().isAfter(begin);
        return !hasBegun || visitor.visit(before, seq, entry);
    }

    @Override
    public boolean skims() {
        return visitor.skims();
    }
}
