package io.culver.node.feature.transfer.move;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.ModSeq;
import java.util.function.Function;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The contents that an account or its past refers to.
 *
 * @param emails their email ids
 * @param upTo the last change that was taken into account
 */
record NamedContents(Roaring64Bitmap emails, ModSeq upTo) {
    /** Contents that were added after {@code since}; all if that is zero. */
    static NamedContents of(AccountOwner owner, ModSeq since) {
        if (since.isAfter(ModSeq.ZERO)) {
            NewContents added = owner.changes().contentsSince(since);
            if (!added.isReset()) {
                return new NamedContents(added.emails(), added.upTo());
            }
        }
        return of(owner::replayAll, since);
    }

    /** The same for the entries that this replay shows. */
    static NamedContents of(Function<PastVisitor, AccountState> replay, ModSeq since) {
        var past = new Past(since);
        AccountState now = replay.apply(past);
        if (since.equals(ModSeq.ZERO)) {
            past.emails.or(NewContents.of(now));
        }
        return new NamedContents(past.emails, now.seq());
    }

    /** Collects the contents of the earliest retained state, and of all entries after it. */
    private static final class Past implements PastVisitor {
        private final ModSeq since;
        private final Roaring64Bitmap emails = new Roaring64Bitmap();
        private boolean hasBegun;

        Past(ModSeq since) {
            this.since = since;
        }

        @Override
        public boolean visit(AccountState before, ModSeq seq, Entry entry) {
            if (!hasBegun && since.equals(ModSeq.ZERO)) {
                emails.or(NewContents.of(before));
            }
            hasBegun = true;
            if (seq.isAfter(since)) {
                entry.change().contents().forEach(it -> emails.addLong(it.email().value()));
            }
            return true;
        }
    }
}
