package io.culver.mailbox.domain;

import io.culver.model.AnnotationName;
import io.culver.model.MailboxId;
import io.culver.model.Uid;

/**
 * An outline to which a standby applies the entries of another site. Immutable.
 *
 * <p>An entry names existing messages only by their UIDs. After one that removes or copies them,
 * the outline is <em>rough</em>: its usage, keywords and \Seen of guests may be wrong. Its number
 * of messages is never too low, and all else is exact. That is enough to check further entries, but
 * not to decide a request.
 */
public record FollowedOutline(Outline outline, boolean isRough) {
    /**
     * The outline after an entry.
     *
     * @param applied the result of applying the entry to the outline's state
     */
    public FollowedOutline after(Change change, AccountState applied) {
        AccountState counted =
                change instanceof Change.MessagesCopied
                        ? applied.with(new Usage(applied.messageCount() + addedBy(change), 0))
                        : applied;
        return new FollowedOutline(
                outline.followedBy(counted),
                isRough || dependsOnMessages(change) || dropsKeywords(change, applied));
    }

    private boolean dropsKeywords(Change change, AccountState applied) {
        return change instanceof Change.FlagsChanged it
                && applied.require(it.mailbox()).keywords().size()
                        < outline.state().require(it.mailbox()).keywords().size();
    }

    /** The most messages by which a change can make its account grow. */
    public static long addedBy(Change change) {
        return change instanceof Change.MessagesCopied it
                ? it.sourceUids().size()
                : change.contents().size();
    }

    private static boolean dependsOnMessages(Change change) {
        return switch (change) {
            case Change.MailboxesCreated _,
                    Change.MailboxesRenamed _,
                    Change.Subscribed _,
                    Change.Unsubscribed _,
                    Change.MessagesAppended _,
                    Change.FlagsChanged _,
                    Change.EmailIdsReserved _,
                    Change.UidValidityRenewed _,
                    Change.LifeBegun _,
                    Change.QuotaChanged _,
                    Change.AclChanged _ ->
                    false;
            case Change.MailboxDeleted _,
                    Change.InboxEmptied _,
                    Change.MessageReplaced _,
                    Change.MessagesExpunged _,
                    Change.MessagesCopied _,
                    Change.MessagesMoved _ ->
                    true;
            case Change.MetadataChanged it -> it.values().containsKey(AnnotationName.SHARED_SEEN);
        };
    }

    /**
     * Whether a change gives a UID again. This is the only way in which an entry can fit the
     * outline, but not the messages.
     */
    public static boolean reusesUids(AccountState before, Change change) {
        return switch (change) {
            case Change.MessagesAppended it -> isUsed(before, it.mailbox(), it.first());
            case Change.MessageReplaced it -> reusesUids(before, it.replacement());
            case Change.MessagesCopied it -> isUsed(before, it.target(), it.first());
            case Change.MessagesMoved it -> reusesUids(before, it.asCopied());
            default -> false;
        };
    }

    private static boolean isUsed(AccountState state, MailboxId mailbox, Uid uid) {
        return uid.compareTo(state.require(mailbox).uidNext()) < 0;
    }
}
