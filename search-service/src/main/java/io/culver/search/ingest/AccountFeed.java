package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Provides accounts' logs and mail; implemented by the mailbox service. All methods throw {@link
 * io.culver.model.MailException} UNAVAILABLE if the service does not respond. Those for a single
 * account throw NO_SUCH_ACCOUNT if it does not exist.
 */
public interface AccountFeed {
    /** Returns those of the accounts that exist. */
    Set<AccountId> existing(Set<AccountId> accounts);

    /**
     * Returns the last loss of each account: a change that is a later one whenever it has lost mail
     * for good. Zero if it never has, or does not exist.
     */
    Map<AccountId, ModSeq> losses(List<AccountId> accounts);

    /** Returns the messages that are in a mailbox, or can be restored. */
    Roaring64NavigableMap kept(AccountId account);

    /** The same for those with more than so many octets. Fails at a mailbox node before 0.7. */
    Roaring64NavigableMap keptLarger(AccountId account, long octets);

    /** Returns all messages of an account. */
    default Roaring64NavigableMap all(AccountId account) {
        return since(account, ModSeq.ZERO, Optional.empty()).orElseThrow().emails();
    }

    /**
     * Returns the messages that an account got after a change, up to the time of the call. Absent
     * if the account has another history than the caller knows, because a backup was restored. Then
     * the account's email ids may name other messages.
     *
     * @param known the newest entry of the account's log from which the caller has messages; if
     *     absent, another history is noticed only while it ends before {@code since}
     */
    Optional<AddedContents> since(AccountId account, ModSeq since, Optional<EntryId> known);

    /** Returns the structure and envelope of those of the messages that exist. */
    Map<EmailId, MessageMeta> describe(AccountId account, List<EmailId> emails);

    /**
     * Reads ranges of messages, in the requested order. Ranges are cut at the message's end.
     *
     * @throws io.culver.model.MailException NO_SUCH_MESSAGE if one of the messages was deleted
     */
    List<Octets> read(AccountId account, List<ContentRange> ranges);

    /** The same for one range. */
    default Octets read(AccountId account, EmailId email, Span span) {
        return read(account, List.of(new ContentRange(email, span))).getFirst();
    }

    /**
     * Messages that an account got.
     *
     * @param isEverything whether these are all messages of the account, because the log no longer
     *     reaches back to the requested change
     * @param upTo the last change that is covered
     * @param newest the entry of that change; absent before the first change
     */
    record AddedContents(
            boolean isEverything,
            Roaring64NavigableMap emails,
            ModSeq upTo,
            Optional<EntryId> newest) {}
}
