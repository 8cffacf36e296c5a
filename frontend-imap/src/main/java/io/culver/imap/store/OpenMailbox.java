package io.culver.imap.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.ContentRange;
import io.culver.model.CopyResult;
import io.culver.model.EmailId;
import io.culver.model.ExpungeResult;
import io.culver.model.FlagChange;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxName;
import io.culver.model.MailboxSnapshot;
import io.culver.model.MessageRows;
import io.culver.model.MetaPart;
import io.culver.model.ModSeq;
import io.culver.model.PartialMeta;
import io.culver.model.Progress;
import io.culver.model.Rights;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchResult;
import io.culver.model.SortOrder;
import io.culver.model.SortResult;
import io.culver.model.StoreResult;
import io.culver.model.ThreadAlgorithm;
import io.culver.model.ThreadMember;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.Uidls;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A selected mailbox. Methods other than {@link #vanishedSince} and {@link #replace} ignore UIDs
 * without a message.
 */
public interface OpenMailbox {

    /** The account that has the mailbox, which may be that of another user. */
    Account account();

    /** The user's rights as of the changes that were read last. RFC 4314 */
    Rights rights();

    /** The state of the mailbox when it was selected. */
    MailboxSnapshot snapshot();

    /** Removes the UIDs from the snapshot, for a caller that holds them in less memory. */
    void releaseUids();

    /** The account's last change that any response so far has included. */
    ModSeq seen();

    /**
     * The changes after {@code since}, up to now.
     *
     * @param own a change of flags by this session; messages without another change are left out
     */
    MailboxDelta changesSince(ModSeq since, ModSeq own);

    /**
     * The changes after {@code since}, at least up to the existing change {@code atLeast}. The
     * response may be shared with other sessions.
     */
    default MailboxDelta changesUpTo(ModSeq since, ModSeq own, ModSeq atLeast) {
        return changesSince(since, own);
    }

    /**
     * Those of the messages that were removed after {@code since}. If the log no longer reaches
     * back that far, returns all UIDs of the set that no message has. Fails with NO_SUCH_MAILBOX.
     * RFC 7162 §3.2.6
     */
    UidSet vanishedSince(ModSeq since, UidSet uids);

    /**
     * Reads the rows of messages by ascending UID, in chunks of bounded size. Fails with
     * NO_SUCH_MAILBOX.
     */
    void rows(UidSet uids, Consumer<MessageRows> chunk);

    /**
     * As {@link #rows}, for messages that changed after {@code since}. Includes all changes that
     * were acknowledged before the call.
     */
    void rowsChangedSince(ModSeq since, UidSet uids, Consumer<MessageRows> chunk);

    /**
     * As {@link #rowsChangedSince}, for a caller that will {@link #read} the messages.
     *
     * @param early receives small contents before their rows
     */
    void rowsToRead(ModSeq since, UidSet uids, EarlyContents early, Consumer<MessageRows> chunk);

    /** Reads these parts of the contents' metadata, in order. Deleted contents are left out. */
    void describe(List<EmailId> emails, Set<MetaPart> parts, BiConsumer<EmailId, PartialMeta> each);

    /** Reads ranges of contents one after the other. Fails with NO_SUCH_MESSAGE. */
    void read(List<ContentRange> ranges, Pieces pieces);

    /** Receives ranges in pieces of bounded size, in order. */
    @FunctionalInterface
    interface Pieces {
        /**
         * Receives the next piece.
         *
         * @param index the index of the range that it belongs to, from 0
         * @param isLast whether it is the last piece of that range
         */
        void accept(int index, byte[] piece, boolean isLast);
    }

    /**
     * Changes flags. Fails with LIMIT for too many keywords.
     *
     * @param unchangedSince excludes messages that changed after this mod-sequence. RFC 7162 §3.1.3
     */
    @CanIgnoreReturnValue
    default StoreResult store(UidSet uids, FlagChange change, Optional<ModSeq> unchangedSince) {
        return store(uids, change, unchangedSince, AfterStore.NOTHING).result();
    }

    /** The same, for a caller that reads rows or changes next. */
    Stored store(UidSet uids, FlagChange change, Optional<ModSeq> unchangedSince, AfterStore next);

    /**
     * The result of a STORE.
     *
     * @param rows all that were requested; absent if the caller must read them itself
     */
    record Stored(StoreResult result, Optional<MessageRows> rows) {}

    /** Removes those of the messages that have \Deleted. */
    @CanIgnoreReturnValue
    default ExpungeResult expunge(UidSet uids) {
        return expunge(uids, Optional.empty());
    }

    /**
     * The same, for a caller that reads changes next.
     *
     * @param since requests the changes after it. The caller must then {@link #takeAttachedChanges}
     *     before it reads others
     */
    ExpungeResult expunge(UidSet uids, Optional<ModSeq> since);

    /**
     * As {@link Account#append}, to any mailbox of the user.
     *
     * @param since as in {@link #expunge(UidSet, Optional)}
     */
    AppendSession append(MailboxName target, Optional<ModSeq> since);

    /** The changes that came with the result of the last change, if any did. Returns them once. */
    Optional<MailboxDelta> takeAttachedChanges();

    /**
     * Removes messages in one change, whatever flags they have. Only in the user's own account.
     * Fails with CANNOT if the mailbox has got a new UIDVALIDITY.
     */
    void remove(UidSet uids);

    /** What keeps the unique ids of POP3 from changing. Only in the user's own account. */
    Uidls uidls();

    /** Copies all of the messages or none. Fails with NO_SUCH_TARGET, LIMIT or OVER_QUOTA. */
    CopyResult copy(UidSet uids, MailboxName target);

    /**
     * Moves all of the messages or none, in one atomic change. Fails with NO_SUCH_TARGET or LIMIT.
     */
    CopyResult move(UidSet uids, MailboxName target);

    /**
     * Begins the upload of a message that replaces this one in one atomic change. Fails as {@link
     * Account#append} does, and with NO_SUCH_MESSAGE.
     */
    AppendSession replace(Uid uid, MailboxName target);

    /** The messages that match. Includes all changes that were acknowledged before the call. */
    SearchResult search(SearchCriteria criteria);

    /** The messages that match, in order. Fails with LIMIT for too many messages. */
    SortResult sort(SearchCriteria criteria, SortOrder order, Progress progress);

    /**
     * The messages that match, as threads in prefix order. Fails with LIMIT for too many messages.
     */
    List<ThreadMember> thread(
            SearchCriteria criteria, ThreadAlgorithm algorithm, Progress progress);

    /**
     * Notes that the client has got the whole message. Removing it soon is then no loss to tell the
     * user of.
     */
    default void noteDownload(Uid uid) {}
}
