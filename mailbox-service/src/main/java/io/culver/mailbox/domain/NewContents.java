package io.culver.mailbox.domain;

import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import java.util.Optional;
import java.util.stream.IntStream;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The contents that were added to an account after some change. The search service indexes them.
 *
 * @param isReset whether these are all contents of the account, because the log does not reach back
 *     far enough
 * @param emails their email ids
 * @param upTo the last change that was taken into account
 * @param hash of that change's entry; absent before the first change
 */
public record NewContents(
        boolean isReset, Roaring64Bitmap emails, ModSeq upTo, Optional<EntryHash> hash) {
    /**
     * The contents of messages appended after {@code since}, including those expunged again.
     *
     * @param hash of the last entry that the state contains
     */
    public static NewContents since(
            AccountState state, Optional<EntryHash> hash, RecentChanges history, ModSeq since) {
        if (!history.reachesBackTo(since)) {
            return new NewContents(true, of(state), state.seq(), hash);
        }
        Roaring64Bitmap emails = new Roaring64Bitmap();
        for (RecentChanges.Committed committed : history.changesAfter(since)) {
            for (NewMessage it : committed.change().contents()) {
                emails.addLong(it.email().value());
            }
        }
        return new NewContents(false, emails, state.seq(), hash);
    }

    /** The contents of all messages of an account. */
    public static Roaring64Bitmap of(AccountState state) {
        Roaring64Bitmap emails = new Roaring64Bitmap();
        state.mailboxes().forEach(it -> addAll(it.messages(), emails));
        return emails;
    }

    /** The same for those with more than so many octets. */
    public static Roaring64Bitmap larger(AccountState state, long octets) {
        Roaring64Bitmap emails = new Roaring64Bitmap();
        for (MailboxState mailbox : state.mailboxes()) {
            for (Segment segment : mailbox.messages().segments()) {
                IntStream.range(0, segment.count())
                        .filter(it -> segment.size(it).octets() > octets)
                        .forEach(it -> emails.addLong(segment.email(it).value()));
            }
        }
        return emails;
    }

    private static void addAll(Messages messages, Roaring64Bitmap emails) {
        messages.segments().forEach(it -> emails.add(it.contents().emails));
    }
}
