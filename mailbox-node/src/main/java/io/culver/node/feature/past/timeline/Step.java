package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.model.Flag;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.timeline.Burst.Kind;
import java.util.Optional;

/**
 * What one entry of the log did in one mailbox.
 *
 * @param target where messages were moved to, or the new name of the mailbox
 * @param from Trash or Junk, if the mail was there before
 * @param to Trash or Junk, if it is there afterwards
 */
record Step(
        Burst.Key key,
        MailboxState mailbox,
        Optional<MailboxName> target,
        Optional<SpecialUse> from,
        Optional<SpecialUse> to) {
    private static final Optional<SpecialUse> TRASH = Optional.of(SpecialUse.TRASH);

    static Step of(PastChange at, Kind kind, MailboxState mailbox) {
        return new Step(
                Burst.Key.of(at, kind, mailbox),
                mailbox,
                Optional.empty(),
                DiscardedMail.kindOf(at.before(), mailbox),
                Optional.empty());
    }

    Step with(Burst.Key other) {
        return new Step(other, mailbox, target, from, to);
    }

    Step with(Burst.Cause cause) {
        return with(key.with(cause));
    }

    Step into(MailboxName name, Optional<SpecialUse> use) {
        return new Step(key, mailbox, Optional.of(name), from, use);
    }

    Step between(Optional<SpecialUse> before, Optional<SpecialUse> after) {
        return new Step(key, mailbox, target, before, after);
    }

    Step withoutMessages() {
        return new Step(key, mailbox.with(Messages.NONE), target, from, to);
    }

    boolean deletes() {
        return key.kind() == Kind.DELETED || key.kind() == Kind.MAILBOX_DELETED;
    }

    boolean trashes() {
        return to.equals(TRASH) && !from.equals(TRASH);
    }

    /** Whether it puts mail into Trash or Junk. */
    boolean discards() {
        return trashes() || (to.isPresent() && from.isEmpty());
    }

    boolean loses() {
        return deletes() || trashes();
    }

    /** Whether mail is deleted, or on its way to that. */
    boolean removes() {
        return deletes() || discards() || key.kind() == Kind.MARKED;
    }

    /** Whether its undo would {@link #removes remove} mail. */
    boolean rescues() {
        return switch (key.kind()) {
            case RESTORED -> true;
            case MOVED, MAILBOX_RENAMED -> between(to, from).discards();
            case FLAGGED -> key.flags().orElseThrow().flags().contains(Flag.DELETED);
            case DELETED, MAILBOX_DELETED, MARKED -> false;
        };
    }

    /** A rename that leaves the mail where the user finds it. */
    boolean onlyRenames() {
        return key.kind() == Kind.MAILBOX_RENAMED && !discards();
    }
}
