package io.culver.node.past.timeline;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.Actor;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import io.culver.node.past.history.EmailSet;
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
    private final Map<MailboxId, EmailSet> contents = new HashMap<>();

    /** A mailbox, and how many of some messages it has. */
    public record Place(MailboxName mailbox, long messages) {}

    public Present(AccountState now, Actor actor) {
        this.now = now;
        this.actor = actor;
    }

    AccountState state() {
        return now;
    }

    /** Whether the user may read, insert and delete messages. */
    boolean mayUse(MailboxState mailbox) {
        return NEEDED.stream().allMatch(mailbox.acl().rightsOf(actor)::contains);
    }

    public boolean mayUseAny() {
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
        return mayUse(then)
                && home.map(this::mayUse).orElseGet(() -> mayCreate(then.name()))
                && switch (burst.kind()) {
                    case DELETED, MOVED, MARKED, RESTORED, MAILBOX_DELETED -> true;
                    case FLAGGED -> home.isPresent() && mayChangeFlags(burst, home.get());
                    case MAILBOX_RENAMED -> mayRenameBack(then);
                };
    }

    private boolean mayRenameBack(MailboxState then) {
        return mayCreate(then.name())
                && now.mailbox(then.id()).filter(renamed -> has(renamed, Right.DELETE)).isPresent();
    }

    /** The rights of {@link #mayUse} suffice for {@code \Deleted} alone. */
    private boolean mayChangeFlags(Burst burst, MailboxState mailbox) {
        if (burst.flags().orElseThrow().flags().equals(Flags.of(Flag.DELETED))) {
            return true;
        }
        return mailbox.ownSeen().isEmpty() && has(mailbox, Right.WRITE) && has(mailbox, Right.SEEN);
    }

    private boolean has(MailboxState mailbox, Right right) {
        return mailbox.acl().rightsOf(actor).contains(right);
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
        if (actor instanceof Actor.Guest && burst.kind() == Burst.Kind.MAILBOX_RENAMED) {
            EmailSet readable = new EmailSet();
            now.mailboxes().stream()
                    .filter(this::mayUse)
                    .forEach(it -> readable.addAll(contents(it)));
            burst.emails.removeAll(burst.emails.minus(readable));
        }
    }

    /** The target of a burst, unless a guest may not know it. */
    public Optional<MailboxName> target(Burst burst) {
        return burst.target()
                .filter(_ ->
                        actor instanceof Actor.Owner
                                || now.mailbox(burst.key.target().orElse(burst.mailbox().id()))
                                        .filter(it -> has(it, Right.LOOKUP))
                                        .isPresent());
    }

    boolean isOwner() {
        return actor instanceof Actor.Owner;
    }

    /** The mailbox of a burst, or its namesake if it was deleted. */
    Optional<MailboxState> home(Burst burst) {
        return now.mailbox(burst.mailbox().id()).or(() -> now.mailbox(burst.mailbox().name()));
    }

    EmailSet contents(MailboxState mailbox) {
        return contents.computeIfAbsent(mailbox.id(), _ -> EmailSet.of(mailbox.messages()));
    }

    /** Where these messages are now, the largest share first. */
    public List<Place> places(EmailSet emails) {
        return now.mailboxes().stream()
                .filter(it -> it.messages().count() > 0 && mayUse(it))
                .map(it -> new Place(it.name(), emails.intersect(contents(it)).size()))
                .filter(it -> it.messages > 0)
                .sorted(
                        Comparator.comparingLong(Place::messages)
                                .reversed()
                                .thenComparing(Place::mailbox))
                .limit(TimelineLimits.PLACES)
                .toList();
    }

    /** Whether these messages of a burst are as they were before it. */
    public boolean isUndone(Burst burst, EmailSet emails) {
        Optional<MailboxState> home = home(burst);
        EmailSet atHome = home.map(it -> emails.intersect(contents(it))).orElseGet(EmailSet::new);
        return switch (burst.kind()) {
            case DELETED, MOVED, MAILBOX_DELETED ->
                    home.isPresent() && atHome.size() == emails.size();
            case MAILBOX_RENAMED ->
                    home.isPresent() && isRenamedBack(burst.mailbox(), home.get(), atHome);
            case RESTORED -> atHome.isEmpty();
            case MARKED, FLAGGED -> false;
        };
    }

    /** Another mailbox with the former name counts only if it has some of the messages. */
    private static boolean isRenamedBack(MailboxState then, MailboxState home, EmailSet atHome) {
        return home.name().equals(then.name())
                && (home.id().equals(then.id()) || !atHome.isEmpty());
    }

    /** The messages of a burst as they were; restored ones as they are. */
    public Stream<NewMessage> messages(Burst burst, EmailSet emails) {
        List<SelectedRows> rows =
                burst.kind() == Burst.Kind.RESTORED
                        ? home(burst).map(it -> it.messages().all()).orElse(List.of())
                        : burst.rows;
        EmailSet taken = new EmailSet();
        return NewMessage.stream(rows)
                .filter(it ->
                        emails.contains(it.email())
                                && burst.emails.contains(it.email())
                                && taken.add(it.email()));
    }
}
