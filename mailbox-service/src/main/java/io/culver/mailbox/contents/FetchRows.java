package io.culver.mailbox.contents;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.RowBatches;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountUse;
import io.culver.model.MailboxId;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.lang.ref.WeakReference;
import java.util.function.Consumer;

/** FETCH of message attributes that the account's state holds, without reading the store. */
public final class FetchRows {
    private final AccountOwners owners;

    public FetchRows(AccountOwners owners) {
        this.owners = owners;
    }

    /**
     * A batch of rows.
     *
     * @param at the account's last change that they include
     */
    public record Rows(MessageRows rows, ModSeq at) {}

    /**
     * Passes on the rows of the existing messages by ascending UID, in batches of at most {@link
     * MailboxLimits#ROWS_PER_RESPONSE}; at least one batch, and the last may be empty. Later
     * batches may include later changes. Can fail with {@code NO_SUCH_MAILBOX}.
     *
     * @param changedSince selects messages that changed after it, including every change that was
     *     acknowledged before the call; zero selects all in the state that this node has
     * @param atLeast the last change that the caller has seen, possibly from another node; the rows
     *     include it
     */
    public void fetch(
            AccountUse use,
            MailboxId mailbox,
            UidSet uids,
            ModSeq changedSince,
            ModSeq atLeast,
            Consumer<Rows> out) {
        var cursor = new Cursor(use, mailbox, uids, changedSince, atLeast);
        do {
            out.accept(cursor.next());
        } while (cursor.hasNext);
    }

    /** Rows that are yet to be passed on, and the account's last change that they include. */
    private record Selection(RowBatches batches, ModSeq at) {}

    /**
     * The position of one call. Its caller may read slowly, so it keeps no account on the heap:
     * after a garbage collection, it selects the remaining rows again.
     */
    private final class Cursor {
        private final AccountUse use;
        private final MailboxId mailbox;
        private final UidSet uids;
        private final ModSeq changedSince;
        private ModSeq atLeast;
        private UidSet done = UidSet.EMPTY;
        private WeakReference<Selection> selection = new WeakReference<>(null);
        private boolean hasNext;

        Cursor(
                AccountUse use,
                MailboxId mailbox,
                UidSet uids,
                ModSeq changedSince,
                ModSeq atLeast) {
            this.use = use;
            this.mailbox = mailbox;
            this.uids = uids;
            this.changedSince = changedSince;
            this.atLeast = atLeast;
        }

        Rows next() {
            Selection now = selection.get();
            if (now == null) {
                now = select();
                selection = new WeakReference<>(now);
                atLeast = now.at();
            }
            MessageRows rows = now.batches().next();
            hasNext = now.batches().hasNext();
            if (hasNext) {
                done = UidSet.of(new Uid(1), rows.getLast().uid());
            }
            return new Rows(rows, now.at());
        }

        private Selection select() {
            AccountOwner owner = owners.owner(use.account());
            AccountState now = changedSince.equals(ModSeq.ZERO) ? owner.cached() : owner.current();
            if (atLeast.isAfter(now.seq())) {
                now = owner.current();
            }
            Messages messages = now.requireMailbox(mailbox).as(use.actor()).messages();
            ModSeq since =
                    changedSince.equals(ModSeq.ZERO) || owner.changes().isLost(now, changedSince)
                            ? ModSeq.ZERO
                            : changedSince;
            return new Selection(
                    new RowBatches(
                            messages.select(done.isEmpty() ? uids : uids.minus(done), since),
                            MailboxLimits.ROWS_PER_RESPONSE),
                    now.seq());
        }
    }
}
