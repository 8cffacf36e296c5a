package io.culver.node.past.timeline;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.node.past.history.Author;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.PastChange;
import io.culver.node.past.history.PastLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes of one kind that one device made in one mailbox, without a long pause. */
public final class Burst {
    /** What happened. */
    public enum Kind {
        DELETED('a'),
        /** By MOVE, or by COPY and EXPUNGE. */
        MOVED('b'),
        /** They have \Deleted, and are not expunged yet. */
        MARKED('c'),
        FLAGGED('d'),
        /** Deleted messages were brought back. */
        RESTORED('e'),
        MAILBOX_DELETED('f'),
        MAILBOX_RENAMED('g');

        /** In the ids of rows, which notices link to. */
        private final char letter;

        Kind(char letter) {
            this.letter = letter;
        }
    }

    /** Changes with the same key can be one burst. */
    record Key(
            Device device,
            Kind kind,
            MailboxId mailbox,
            Optional<MailboxId> target,
            Optional<FlagChange> flags) {
        String part() {
            return kind.letter + target.map(it -> String.valueOf(it.value())).orElse("");
        }
    }

    final Key key;
    final EmailSet emails = new EmailSet();

    /** The messages as they were. Only kept for a row that is asked for, as are the next two. */
    final List<SelectedRows> rows = new ArrayList<>();

    /** A renamed mailbox and those below it. */
    final List<MailboxState> tree = new ArrayList<>();

    /** Where moved messages were moved last. */
    final Map<MailboxId, EmailSet> whereabouts = new HashMap<>();

    private final MailboxState mailbox;
    private final Optional<MailboxName> target;
    private final Author author;
    private final boolean isFromDiscarded;
    private final boolean isToDiscarded;
    private final ModSeq firstSeq;
    private final Instant first;
    private ModSeq lastSeq;
    private Instant last;

    Burst(
            PastChange at,
            Key key,
            MailboxState mailbox,
            Optional<MailboxName> target,
            Author author) {
        this.key = key;
        this.mailbox = mailbox.with(Messages.NONE);
        this.target = target;
        this.author = author;
        isFromDiscarded = DiscardedMail.kindOf(at.before(), mailbox).isPresent();
        isToDiscarded = target.flatMap(it -> DiscardedMail.kindOf(at.before(), it)).isPresent();
        firstSeq = at.seq();
        lastSeq = firstSeq;
        first = at.time();
        last = first;
    }

    boolean continuesAt(Instant time) {
        return !isOfMailbox() && !time.isAfter(last.plus(PastLimits.LOSS_PAUSE));
    }

    void add(PastChange at, EmailSet more) {
        lastSeq = at.seq();
        last = at.time();
        emails.addAll(more);
    }

    public RowRange range() {
        return new RowRange(firstSeq.value(), lastSeq.value(), key.part());
    }

    public Kind kind() {
        return key.kind;
    }

    /** As it was then, without messages. */
    public MailboxState mailbox() {
        return mailbox;
    }

    /** Where messages were moved to, or the new name of the mailbox. */
    public Optional<MailboxName> target() {
        return target;
    }

    public Optional<FlagChange> flags() {
        return key.flags;
    }

    public Author author() {
        return author;
    }

    public Instant first() {
        return first;
    }

    public Instant last() {
        return last;
    }

    public EmailSet emails() {
        return emails;
    }

    boolean isOfMailbox() {
        return kind() == Kind.MAILBOX_DELETED || kind() == Kind.MAILBOX_RENAMED;
    }

    boolean isToDiscarded() {
        return isToDiscarded;
    }

    /** Whether mail that was neither in Trash nor in Junk is deleted, or on its way to that. */
    public boolean isLoss() {
        return !isFromDiscarded
                && switch (kind()) {
                    case DELETED, MARKED, MAILBOX_DELETED -> true;
                    case MOVED, MAILBOX_RENAMED -> isToDiscarded;
                    case FLAGGED, RESTORED -> false;
                };
    }

    boolean isWorthARow() {
        return isOfMailbox()
                || emails.size()
                        >= (kind() == Kind.FLAGGED && !key.device.isOperation()
                                ? TimelineLimits.FLAGGED
                                : 1);
    }
}
