package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.history.PastLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes of one kind that one device made in one mailbox, without a long pause; and what has
 * happened to their messages since.
 */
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

    /** Why changes were made. Only {@link #USER} gets a row, but ids can name the others. */
    enum Cause {
        USER,
        /** Trash was emptied, which the rows that filled it show. */
        EMPTYING,
        EXPIRY,
        /** A draft was replaced, or a message by its upload. */
        DRAFT,
        /** A row was taken back, which shows that. */
        UNDO
    }

    /** The mailbox of another account to which deleted messages were moved. */
    record Abroad(AccountId account, MailboxId mailbox) {}

    /** Changes with the same key can be one burst. */
    record Key(
            Device device,
            Kind kind,
            MailboxId mailbox,
            Optional<MailboxId> target,
            Optional<FlagChange> flags,
            Cause cause,
            Optional<Abroad> abroad) {
        static Key of(PastChange at, Kind kind, MailboxState mailbox) {
            return new Key(
                    Device.of(at.entry()),
                    kind,
                    mailbox.id(),
                    Optional.empty(),
                    Optional.empty(),
                    Cause.USER,
                    Optional.empty());
        }

        Key to(MailboxId other) {
            return new Key(device, kind, mailbox, Optional.of(other), flags, cause, abroad);
        }

        Key to(Abroad other) {
            return new Key(device, kind, mailbox, target, flags, cause, Optional.of(other));
        }

        Key with(FlagChange change) {
            return new Key(device, kind, mailbox, target, Optional.of(change), cause, abroad);
        }

        Key with(Cause other) {
            return new Key(device, kind, mailbox, target, flags, other, abroad);
        }

        /** What one row of version 0.4 had in common. */
        Key ofEarlierRow() {
            return new Key(device, kind, mailbox, target, flags, Cause.USER, Optional.empty());
        }

        /** What one loss of version 0.4 had in common. */
        Key ofEarlierLoss() {
            return new Key(
                    device.anywhere(),
                    kind,
                    mailbox,
                    Optional.empty(),
                    flags,
                    Cause.USER,
                    Optional.empty());
        }

        boolean isPlain() {
            return cause == Cause.USER && abroad.isEmpty();
        }

        String part() {
            return kind.letter + target.map(it -> String.valueOf(it.value())).orElse("");
        }

        /** Tells the rows apart into which one run of deletions falls. */
        String narrowPart() {
            return part()
                    + abroad.map(it ->
                                    Integer.toUnsignedString(
                                            (it.account + " " + it.mailbox.value()).hashCode()))
                            .orElse("0");
        }
    }

    /**
     * An entry of the log that says that it undoes the burst, with the messages that it returned.
     */
    record Undo(long seq, Instant time, Author author, EmailSet emails) {}

    final Key key;

    /** Its first change. */
    final Step step;

    /** Whether an id names it. Only then are {@link #rows} and {@link #whereabouts} kept. */
    final boolean isSelected;

    final EmailSet emails = new EmailSet();

    /** The rights on its mailbox at each of its changes. */
    final Set<AccessControlList> acls = new HashSet<>();

    /** Those that have not been back since. Once back, a message is never open again. */
    final EmailSet open = new EmailSet();

    /** Discarded messages that somebody has put into another mailbox than their former one. */
    final EmailSet rescued = new EmailSet();

    /** Discarded messages that were then deleted. */
    final EmailSet emptied = new EmailSet();

    /**
     * No loss of this burst: they have expired, are duplicates, or the burst that discarded them
     * counts them.
     */
    final EmailSet excused = new EmailSet();

    /** The ids that messages have got in another account. */
    final EmailSet copies = new EmailSet();

    final List<Undo> undos = new ArrayList<>();

    /** The messages as they were. */
    final List<SelectedRows> rows = new ArrayList<>();

    /** Where moved messages were moved last. */
    final Map<MailboxId, EmailSet> whereabouts = new HashMap<>();

    /** What it has removed something from: its mailbox, or the parent of that. */
    final Optional<MailboxId> container;

    final Author author;
    final long firstSeq;
    final Instant first;
    long lastSeq;
    Instant last;

    /** The first entry that brought something back. */
    long firstReturn = Long.MAX_VALUE;

    /** Whether its deleted or renamed mailbox has not been back since. */
    boolean isDisplaced;

    /** Whether the id of a row in the form of version 0.4 would name other bursts, too. */
    boolean sharesRowId;

    /** The same for the id of a loss. */
    boolean sharesLossId;

    Burst(PastChange at, Step step, Author author, boolean isSelected) {
        this.key = step.key();
        this.step = step.withoutMessages();
        this.author = author;
        this.isSelected = isSelected;
        firstSeq = at.seq().value();
        lastSeq = firstSeq;
        first = at.time();
        last = first;
        isDisplaced = isOfMailbox();
        acls.add(mailbox().acl());
        container =
                isOfMailbox()
                        ? mailbox()
                                .name()
                                .parent()
                                .flatMap(at.before()::mailbox)
                                .map(MailboxState::id)
                        : Optional.of(key.mailbox);
    }

    /** A return ends it, so that a row which is undone stays so. */
    boolean continuesAt(Instant time) {
        boolean hasEnded =
                kind() == Kind.FLAGGED ? !undos.isEmpty() : firstReturn != Long.MAX_VALUE;
        return !isOfMailbox() && !hasEnded && !time.isAfter(last.plus(PastLimits.LOSS_PAUSE));
    }

    void add(PastChange at, EmailSet more) {
        lastSeq = at.seq().value();
        last = at.time();
        emails.addAll(more);
        at.before().mailbox(key.mailbox).ifPresent(it -> acls.add(it.acl()));
    }

    void follow(MailboxId source, MailboxId target, EmailSet moved) {
        EmailSet here = whereabouts.get(source);
        if (here != null) {
            EmailSet leaving = moved.intersect(here);
            here.removeAll(leaving);
            whereabouts.computeIfAbsent(target, _ -> new EmailSet()).addAll(leaving);
        }
    }

    Kind kind() {
        return key.kind;
    }

    /** As it was then, without messages. */
    MailboxState mailbox() {
        return step.mailbox();
    }

    /** The mailbox in which it left its messages. */
    MailboxId place() {
        return key.target.orElse(key.mailbox);
    }

    /** The messages that wait for an undo. */
    EmailSet pending() {
        return open.minus(rescued);
    }

    /** Filters delete only what they have forwarded without a copy. Nobody misses that. */
    boolean isOfForwards() {
        return kind() == Kind.DELETED && key.device.origin() instanceof Origin.Filter;
    }

    boolean isOfMailbox() {
        return kind() == Kind.MAILBOX_DELETED || kind() == Kind.MAILBOX_RENAMED;
    }

    boolean isUndoneBy(PastChange at) {
        return at.undoes().filter(it -> it.first() <= lastSeq && firstSeq <= it.last()).isPresent();
    }

    /** Whether its mailbox, under this name, is where the user had the mail. */
    boolean isHomeAs(AccountState state, MailboxName name) {
        return name.equals(mailbox().name())
                || DiscardedMail.kindOf(state, name)
                        .filter(it -> !step.from().equals(Optional.of(it)))
                        .isEmpty();
    }

    /** Its mailbox, unless that is deleted or discarded. Then a namesake takes its place. */
    Optional<MailboxState> original(AccountState state) {
        return state.mailbox(key.mailbox).filter(it -> isHomeAs(state, it.name()));
    }

    boolean isWorthARow() {
        int least =
                kind() == Kind.FLAGGED && !key.device.isOperation() ? TimelineLimits.FLAGGED : 1;
        return key.cause == Cause.USER && (isOfMailbox() || emails.size() >= least);
    }
}
