package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.MailVisitor;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.history.PastLimits;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The moves by upload in a part of a log, as the timeline finds them, each at the entry that shows
 * it first.
 */
public final class UploadMoves implements MailVisitor {
    private final Reuploads reuploads;
    private final EmailSet deleted = new EmailSet();
    private final Map<ModSeq, List<UploadMove>> found = new HashMap<>();

    private UploadMoves(Reuploads reuploads) {
        this.reuploads = reuploads;
    }

    /** Replays the log for the entries from this time on. */
    public static UploadMoves since(Instant time, AccountOwner owner, MessageStore messages) {
        var moves = new UploadMoves(new Reuploads(owner.account(), new Lookalikes(messages)));
        try {
            owner.replay(Optional.of(time.minus(PastLimits.LOSS_PAUSE)), moves);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CANNOT);
            owner.replay(Optional.empty(), moves); // the past begins later
        }
        return moves;
    }

    public List<UploadMove> at(ModSeq seq) {
        return found.getOrDefault(seq, List.of());
    }

    private void add(PastChange at, List<UploadMove> moves) {
        if (!moves.isEmpty()) {
            found.put(at.seq(), moves);
        }
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        add(at, reuploads.uploaded(at, mailbox, messages));
    }

    @Override
    public void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {
        if (change.applyTo(Flags.NONE).contains(Flag.DELETED)) {
            add(at, reuploads.marked(at, mailbox, mailbox.messages().select(uids), deleted));
        }
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        List<SelectedRows> rows = mailbox.messages().select(uids);
        deleted.addAll(EmailSet.of(rows));
        add(at, reuploads.marked(at, mailbox, rows, deleted));
        var _ = reuploads.expunged(at, mailbox, rows, deleted);
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        deleted.addAll(EmailSet.of(mailbox.messages()));
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {}

    @Override
    public void transferred(PastChange at, Transfer transfer) {}
}
