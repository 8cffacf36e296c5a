package io.culver.node.past.history;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Messages that one program removed from one mailbox at about one time, and that are not back. */
public final class Loss {
    /** How the messages vanished. */
    public enum Kind {
        EXPUNGED('e'),

        /** By MOVE, or by COPY and EXPUNGE. */
        TRASHED('t'),

        /** The mailbox was deleted, or moved into the trash. */
        MAILBOX_DELETED('d');

        /** Ends the id, as one EXPUNGE can begin two losses. */
        private final char letter;

        Kind(char letter) {
            this.letter = letter;
        }
    }

    private final String id;
    private final Kind kind;
    private final MailboxState mailbox;
    private final boolean wasInTrash;
    private final Author author;
    private final Instant first;
    private final EmailSet emails = new EmailSet();
    private final List<SelectedRows> rows = new ArrayList<>();
    private Instant last;
    private boolean isMailboxGone;
    private boolean hasShrunk;
    private long inTrash;

    Loss(PastChange at, Kind kind, MailboxState mailbox, Author author) {
        this.id = at.seq().value() + "-" + mailbox.id().value() + kind.letter;
        this.kind = kind;
        this.mailbox = mailbox.with(Messages.NONE);
        this.wasInTrash = DiscardedMail.isInTrash(at.before(), mailbox.name());
        this.author = author;
        this.first = at.time();
        this.last = at.time();
        this.isMailboxGone = kind == Kind.MAILBOX_DELETED && !wasInTrash;
    }

    /** Made from its first change, so it is the same in each reading of the past. */
    public String id() {
        return id;
    }

    public Kind kind() {
        return kind;
    }

    /** The mailbox as it was then, without messages. */
    public MailboxState mailbox() {
        return mailbox;
    }

    /** Of the first change. */
    public Author author() {
        return author;
    }

    public Instant first() {
        return first;
    }

    public Instant last() {
        return last;
    }

    /** The number of messages that are still missing. */
    public long messages() {
        return emails.size();
    }

    /** The number of missing messages that the trash still has. */
    public long inTrash() {
        return inTrash;
    }

    boolean wasInTrash() {
        return wasInTrash;
    }

    EmailSet emails() {
        return emails;
    }

    /** The requested messages as they were, including those that are back. */
    List<SelectedRows> rows() {
        return rows;
    }

    /** Whether a deletion at this time belongs to it. So no message is in it twice. */
    boolean continuesAt(Instant time) {
        return !hasShrunk && !time.isAfter(last.plus(PastLimits.LOSS_PAUSE));
    }

    void add(Instant time, EmailSet more) {
        last = time;
        emails.addAll(more);
    }

    /** Takes note that these messages are back. */
    void found(EmailSet found) {
        long before = emails.size();
        emails.removeAll(found);
        hasShrunk |= emails.size() < before;
    }

    void foundMailbox() {
        isMailboxGone = false;
    }

    void countInTrash(EmailSet trash) {
        inTrash = emails.intersect(trash).size();
    }

    boolean isFrom(MailboxId other, MailboxName name) {
        return mailbox.id().equals(other) || mailbox.name().equals(name);
    }

    boolean isMailboxGone() {
        return isMailboxGone;
    }

    boolean isOver() {
        return !isMailboxGone && emails.isEmpty();
    }
}
