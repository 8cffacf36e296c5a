package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.Actor;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import io.culver.node.feature.past.history.EmailSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The present state of an account, as its user or a guest may use it to take changes back. For one
 * thread.
 */
public final class Present {
    private static final List<Right> NEEDED =
            List.of(Right.LOOKUP, Right.READ, Right.INSERT, Right.DELETE_MESSAGES, Right.EXPUNGE);

    private final AccountState now;
    private final Actor actor;
    private final List<MailboxState> bins;
    private final Map<MailboxId, EmailSet> contents = new HashMap<>();

    /** A mailbox, and how many of some messages it has. */
    public record Place(MailboxName mailbox, long messages) {}

    Present(AccountState now, Actor actor) {
        this.now = now;
        this.actor = actor;
        bins =
                now.mailboxes().stream()
                        .filter(it -> DiscardedMail.kindOf(now, it).isPresent())
                        .toList();
    }

    AccountState state() {
        return now;
    }

    /** Whether the user may read, insert and delete messages. */
    boolean mayUse(MailboxState mailbox) {
        return NEEDED.stream().allMatch(mailbox.rightsOf(actor)::contains);
    }

    boolean mayRead(MailboxState mailbox) {
        return has(mailbox, Right.LOOKUP) && has(mailbox, Right.READ);
    }

    boolean mayInsertAnywhere() {
        return now.mailboxes().stream().anyMatch(it -> has(it, Right.INSERT));
    }

    boolean mayUseAny() {
        return now.mailboxes().stream().anyMatch(this::mayUse);
    }

    /**
     * A guest needs the rights then and now, and for a burst of flags or of a mailbox also the
     * right to make such a change.
     */
    boolean shows(Burst burst) {
        if (actor instanceof Actor.Owner) {
            return true;
        }
        MailboxState then = burst.mailbox();
        Optional<MailboxState> home = home(burst);
        return !burst.isOfForwards() // no guest has ever seen them
                && mayUse(then)
                && now.mailbox(then.id()).map(this::mayUse).orElse(true)
                && home.map(this::mayUse).orElseGet(() -> mayCreate(then.name()))
                && switch (burst.kind()) {
                    case DELETED, MOVED, MARKED, RESTORED, MAILBOX_DELETED -> true;
                    case FLAGGED -> home.isPresent() && mayChangeFlags(burst, home.get());
                    case MAILBOX_RENAMED -> mayRenameBack(burst);
                };
    }

    /** A discarded mailbox that is gone needs no more than a deleted one. */
    private boolean mayRenameBack(Burst burst) {
        return mayCreate(burst.mailbox().name())
                && now.mailbox(burst.key.mailbox())
                        .map(it -> has(it, Right.DELETE))
                        .orElseGet(burst.step::discards);
    }

    /** The rights of {@link #mayUse} suffice for {@code \Deleted} alone. */
    private boolean mayChangeFlags(Burst burst, MailboxState mailbox) {
        if (burst.key.flags().orElseThrow().flags().equals(Flags.of(Flag.DELETED))) {
            return true;
        }
        return mailbox.ownSeen().isEmpty() && has(mailbox, Right.WRITE) && has(mailbox, Right.SEEN);
    }

    private boolean has(MailboxState mailbox, Right right) {
        return mailbox.rightsOf(actor).contains(right);
    }

    private boolean mayCreate(MailboxName name) {
        return name.parent()
                .map(parent ->
                        now.mailbox(parent)
                                .map(it -> mayUse(it) && has(it, Right.CREATE))
                                .orElseGet(() -> mayCreate(parent)))
                .orElse(false);
    }

    /** Takes the messages out of a renamed tree that a guest cannot read now. */
    void narrow(Burst burst) {
        if (actor instanceof Actor.Guest && burst.step.onlyRenames()) {
            EmailSet readable = new EmailSet();
            now.mailboxes().stream()
                    .filter(this::mayUse)
                    .forEach(it -> readable.addAll(contents(it)));
            burst.emails.removeAll(burst.emails.minus(readable));
        }
    }

    /** The target of a row, unless a guest may not know it. */
    public Optional<MailboxName> target(Row row) {
        Burst burst = row.main();
        boolean isKnown =
                isOwner()
                        || burst.key.abroad().isPresent()
                        || now.mailbox(burst.place())
                                .filter(it -> has(it, Right.LOOKUP))
                                .isPresent();
        return burst.step.target().filter(_ -> isKnown);
    }

    boolean isOwner() {
        return actor instanceof Actor.Owner;
    }

    /** The mailbox of a burst, or its namesake if it was deleted or discarded. */
    Optional<MailboxState> home(Burst burst) {
        return burst.original(now).or(() -> now.mailbox(burst.mailbox().name()));
    }

    EmailSet contents(MailboxState mailbox) {
        return contents.computeIfAbsent(mailbox.id(), _ -> EmailSet.of(mailbox.messages()));
    }

    /** Where these messages are now, the largest share first. */
    public List<Place> places(EmailSet emails) {
        return largest(
                now.mailboxes().stream()
                        .filter(it -> it.messages().count() > 0 && mayUse(it))
                        .map(it -> new Place(it.name(), emails.intersect(contents(it)).size())));
    }

    static List<Place> largest(Stream<Place> places) {
        return places.filter(it -> it.messages > 0)
                .sorted(
                        Comparator.comparingLong(Place::messages)
                                .reversed()
                                .thenComparing(Place::mailbox))
                .limit(TimelineLimits.PLACES)
                .toList();
    }

    /** Where a burst has left its messages; for a deleted target of a move, its namesake. */
    Optional<MailboxState> place(Burst burst) {
        Optional<MailboxName> name =
                burst.step.target().filter(_ -> burst.kind() == Burst.Kind.MOVED);
        return now.mailbox(burst.place()).or(() -> name.flatMap(now::mailbox));
    }

    /** Whether the user may take mail out of the place to which a burst has moved it. */
    boolean mayTakeBack(Burst burst) {
        return place(burst).map(this::mayUse).orElse(isOwner() || burst.isOfMailbox());
    }

    /** Trash, Junk and the mailboxes below them. */
    List<MailboxState> bins() {
        return bins;
    }

    /** Those of the messages that these mailboxes have. */
    EmailSet within(List<MailboxState> mailboxes, EmailSet emails) {
        return EmailSet.union(mailboxes, it -> emails.intersect(contents(it)));
    }

    /** Whether an undo would change anything for these messages of a row, or for its mailboxes. */
    public boolean canUndo(Row row, EmailSet emails) {
        return row.bursts().stream()
                .anyMatch(it -> lacksMailbox(it) || !undoable(it).intersect(emails).isEmpty());
    }

    /** Whether an undo would delete mail, or put it into Trash or Junk. */
    public boolean undoRemoves(Row row) {
        Burst burst = row.main();
        Step step = burst.step;
        if (step.rescues() || step.discards() || step.deletes() || step.target().isEmpty()) {
            return step.rescues();
        }
        // Its mailboxes may have entered or left Trash since.
        MailboxName former = burst.mailbox().name();
        MailboxName home =
                step.onlyRenames() ? former : home(burst).map(MailboxState::name).orElse(former);
        return place(burst)
                .filter(it ->
                        step.between(DiscardedMail.kindOf(now, it), DiscardedMail.kindOf(now, home))
                                .discards())
                .isPresent();
    }

    private EmailSet undoable(Burst burst) {
        if (burst.step.deletes()) {
            return lacking(burst);
        }
        if (!mayTakeBack(burst)) {
            return new EmailSet();
        }
        if (burst.step.discards()) {
            EmailSet lacking = lacking(burst);
            return lacking.minus(within(bins.stream().filter(it -> !mayUse(it)).toList(), lacking));
        }
        return within(
                place(burst).stream().toList(),
                burst.kind() == Burst.Kind.MOVED ? lacking(burst) : burst.open);
    }

    /** The messages of a burst that have not been back, and of which their mailbox has no copy. */
    EmailSet lacking(Burst burst) {
        EmailSet pending = burst.pending();
        home(burst).ifPresent(it -> pending.removeAll(contents(it)));
        return pending;
    }

    /** Whether an undo would create or rename the mailbox of a burst, even without messages. */
    boolean lacksMailbox(Burst burst) {
        if (burst.step.onlyRenames()) {
            return burst.isDisplaced && now.mailbox(burst.key.mailbox()).isPresent();
        }
        // Nobody wants an empty folder back in Trash whose mail has returned to its former place.
        return burst.isDisplaced
                && home(burst).isEmpty()
                && (burst.step.from().isEmpty() || burst.emails.isEmpty());
    }

    /**
     * The one definition of lost mail: a user has deleted or trashed it, and it has not been back.
     */
    EmailSet missing(Burst burst) {
        return burst.key.isPlain() && burst.step.loses() && !burst.isOfForwards()
                ? lacking(burst).minus(burst.excused)
                : new EmailSet();
    }

    public EmailSet missing(Row row) {
        return EmailSet.union(row.bursts(), this::missing);
    }

    boolean missesMailbox(Burst burst) {
        return burst.step.loses() && burst.step.from().isEmpty() && lacksMailbox(burst);
    }

    /** The messages of a burst as they were; restored ones as they are. */
    Stream<NewMessage> messages(Burst burst, EmailSet emails) {
        List<SelectedRows> rows =
                burst.kind() == Burst.Kind.RESTORED
                        ? place(burst).map(it -> it.messages().all()).orElse(List.of())
                        : burst.rows;
        EmailSet taken = new EmailSet();
        return NewMessage.stream(rows)
                .filter(it ->
                        emails.contains(it.email())
                                && burst.emails.contains(it.email())
                                && taken.add(it.email()));
    }
}
