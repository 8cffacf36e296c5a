package io.culver.node.feature.past;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One accident: what one device did to a mailbox, or to a tree of them, in one go.
 *
 * @param time of its last change
 * @param owner of the mailbox, if that is shared with the account
 * @param target where messages were moved to, or the new name of the mailbox; absent also if a
 *     guest may not know it
 * @param messages after a search, only those that match
 * @param now up to three mailboxes that have these messages now
 * @param undone whether undos have taken all of it back
 * @param device the value for the filter of that name
 * @param below further mailboxes of a deleted or discarded tree; absent for none, as are {@code
 *     emptied} and {@code missing}
 * @param emptied messages that were moved to Trash, and then deleted there
 * @param targetOwner only if the target is in another account than the mailbox
 * @param copies what that other account still has; an undo leaves it there
 * @param missing messages that are lost and not back, as {@code account missing} counts them
 * @param subjects of a few messages, if the caller may see them
 * @param result what undos of this row have done so far
 */
public record TimelineRow(
        RowId id,
        Instant time,
        Kind kind,
        Optional<LoginName> owner,
        MailboxName mailbox,
        Optional<MailboxName> target,
        Optional<HistoryChange.FlagEdit> flags,
        long messages,
        List<Place> now,
        boolean undone,
        String device,
        ChangeAuthor by,
        Optional<Long> below,
        Optional<Long> emptied,
        Optional<LoginName> targetOwner,
        List<Copies> copies,
        Optional<Long> missing,
        List<PrivateText> subjects,
        Optional<Result> result,
        Offer offer) {
    /** As {@link Burst.Kind}. */
    public enum Kind {
        DELETED,
        MOVED,
        MARKED,
        FLAGGED,
        RESTORED,
        MAILBOX_DELETED,
        MAILBOX_RENAMED
    }

    public record Place(MailboxName mailbox, long messages) {}

    /** Messages in a mailbox of another account. */
    public record Copies(LoginName owner, MailboxName mailbox, long messages) {
        String text() {
            return "%s copies stay in \"%s\" of %s".formatted(messages, mailbox, owner);
        }
    }

    /**
     * The undos of a row.
     *
     * @param id for {@code timeline undo}, which then takes them back
     * @param time of the latest one
     */
    public record Result(RowId id, Instant time, long messages, ChangeAuthor by) {}

    /** How the undo of a row is to be offered. */
    public enum Offer {
        /** It neither removes nor doubles mail. */
        UNDO,
        /** It can remove mail, so the user must be asked first. */
        ASK,
        /** Nothing is left to take back. */
        NONE
    }

    TimelineRow with(List<PrivateText> some) {
        return new TimelineRow(
                id,
                time,
                kind,
                owner,
                mailbox,
                target,
                flags,
                messages,
                now,
                undone,
                device,
                by,
                below,
                emptied,
                targetOwner,
                copies,
                missing,
                some,
                result,
                offer);
    }

    /** One line, whose form programs rely on. */
    String text() {
        String there = targetOwner.map(it -> " of " + it).orElse("");
        return "%s %s %s %s \"%s%s\"%s%s%s"
                .formatted(
                        id,
                        time,
                        TextForms.format(kind),
                        messages,
                        mailbox,
                        target.map(it -> " -> " + it + there).orElse(""),
                        owner.map(it -> " of " + it).orElse(""),
                        undone ? " (undone)" : "",
                        by.text());
    }
}
