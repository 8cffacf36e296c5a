package io.culver.node.feature.backup;

import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Makes the rows of an account fit each other, which a cluster's backup has copied at different
 * moments. It touches nothing of a new life, so a node may be late with it.
 */
final class AccountRepair {
    private final Store store;
    private final LoadedRows rows;
    private final Instant begun;
    private final DeletionGuard guard;
    private final ContentDeleter contents;
    private final RestoredLabels labels;

    AccountRepair(Store store, LoadedRows rows, Instant begun) {
        this.store = store;
        this.rows = rows;
        this.begun = begun;
        guard = DeletionGuard.of(store);
        contents = guard.deleter(new DeleteContents(store.messages(), store.blobs()));
        labels = new RestoredLabels(store, begun);
    }

    /**
     * Returns whether the log was cut; nothing if it no longer has this head. Fails with {@code
     * CORRUPTION} if the account is damaged.
     */
    Optional<Boolean> repair(AccountId account, Head head) {
        var cut = new LogCut(account, head, store.snapshots(), rows);
        if (store.accountLog().head(account).filter(head::isStill).isEmpty()) {
            return Optional.empty(); // the entries that were just read may be of the new life
        }
        LogCut.Result result = cut.cut(begun);
        // Under legal hold they stay: the new life skips their ids, and they go with the account.
        if (!guard.keeps(account)) {
            deleteContentsFrom(account, result.nextEmail());
        }
        labels.repair(account, result.nextEmail());
        return Optional.of(result.isCut());
    }

    /**
     * Contents are copied after the log, so some have email ids that the account will assign again.
     * A new message would be read with the octets of such an old one. The newest go first, so that
     * the others are found again after a failure.
     */
    private void deleteContentsFrom(AccountId account, EmailId first) {
        long end = first.value();
        for (List<EmailId> found = contentsFrom(account, end);
                !found.isEmpty();
                found = contentsFrom(account, end)) {
            end = found.stream().mapToLong(EmailId::value).max().orElseThrow() + 1;
        }
        for (; end > first.value(); end -= RetentionLimits.SWEPT_AT_ONCE) {
            long from = Math.max(first.value(), end - RetentionLimits.SWEPT_AT_ONCE);
            contents.deleteAll(
                    account, LongStream.range(from, end).mapToObj(EmailId::new).toList());
        }
    }

    private List<EmailId> contentsFrom(AccountId account, long first) {
        return rows.contents(account, new EmailId(first), BackupLimits.UNUSED_EMAIL_IDS);
    }
}
