package io.culver.mailbox.search;

import io.culver.mailbox.domain.StoredIndex;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Ensures that the copy of an index does not keep the text of swept mail. The account's search node
 * is asked to replace the copy; if it does not in time, the copy is deleted. The manifest records
 * the progress, so any node continues in the next round of sweeping. Thread-safe. ADR 0084
 */
public record CopyPurges(
        IndexCopies copies,
        Optional<LargeFiles> bucket,
        TextSearch search,
        Function<AccountId, Duration> delay,
        Clock clock) {
    /**
     * The loss of which search nodes must purge now: an earlier one than the account's last while
     * losses are gathered.
     */
    public ModSeq dueLoss(AccountId account, ModSeq lost) {
        if (lost.equals(ModSeq.ZERO)) {
            return lost;
        }
        // The wait also begins here, as sweeping may be turned off.
        return readAndNote(account, lost)
                .map(IndexCopies.Stored::index)
                .filter(it -> isGathering(account, it, lost))
                .flatMap(StoredIndex::copy)
                .map(IndexCopy::purged)
                .orElse(lost);
    }

    private Optional<IndexCopies.Stored> readAndNote(AccountId account, ModSeq lost) {
        Optional<IndexCopies.Stored> stored = copies.readQuickly(account);
        StoredIndex index = stored.map(IndexCopies.Stored::index).orElse(StoredIndex.EMPTY);
        if (index.gathering().isPresent() || !isGathering(account, index, lost)) {
            return stored;
        }
        var _ =
                copies.swap(
                        account,
                        stored.map(IndexCopies.Stored::version),
                        index,
                        index.gatheringSince(clock.instant()));
        return copies.readQuickly(account);
    }

    /**
     * The first purge of an index does not wait: it may have replaced one that had waited already.
     */
    private boolean isGathering(AccountId account, StoredIndex index, ModSeq lost) {
        Instant now = clock.instant();
        Duration waited = Duration.between(index.gathering().orElse(now), now).abs();
        return index.needsPurge(lost)
                && index.copy().orElseThrow().purged().isAfter(ModSeq.ZERO)
                && index.due().isEmpty()
                && waited.compareTo(delay.apply(account)) < 0;
    }

    /**
     * Takes the steps that are due for an account. If there are none, this costs one or two plain
     * reads.
     *
     * @param lost the account's last loss
     * @param isNew whether the search node cannot know of that loss yet
     */
    public void advance(AccountId account, ModSeq lost, boolean isNew) {
        Optional<IndexCopies.Stored> stored = readAndNote(account, lost);
        boolean waits = stored.filter(it -> isGathering(account, it.index(), lost)).isPresent();
        Optional<StoredIndex> next =
                stored.flatMap(it -> next(it.index(), waits ? ModSeq.ZERO : lost));
        if (next.isPresent()) {
            var _ =
                    copies.swap(
                            account,
                            stored.map(IndexCopies.Stored::version),
                            stored.orElseThrow().index(),
                            next.get());
            stored = copies.read(account);
        }
        StoredIndex index = stored.map(IndexCopies.Stored::index).orElse(StoredIndex.EMPTY);
        clear(account, stored.map(IndexCopies.Stored::version), index, lost);
        // Last, as a change of the manifest would make the search node's upload fail.
        if (!waits && (isNew || index.needsPurge(lost))) {
            search.purge(account);
        }
    }

    /** Deletes the files that manifests have dropped, once after each loss. */
    private void clear(AccountId account, Optional<UUID> version, StoredIndex index, ModSeq lost) {
        // A copy that waits for its purge must not delay the files from before its last one.
        ModSeq clearable = index.needsPurge(lost) ? index.copy().orElseThrow().purged() : lost;
        if (!clearable.isAfter(index.cleared()) || (version.isEmpty() && bucket.isEmpty())) {
            return;
        }
        if (bucket.isEmpty() || bucket.get().deleteOthers(account, () -> needed(account))) {
            var _ = copies.swap(account, version, index, index.clearedUpTo(clearable));
        }
    }

    /** The blobs of the copy, and of uploads. */
    private List<BlobId> needed(AccountId account) {
        StoredIndex index =
                copies.read(account).map(IndexCopies.Stored::index).orElse(StoredIndex.EMPTY);
        return index.blobs().stream()
                .filter(it -> !index.doomed().contains(it))
                .map(StoredIndex.Blob::id)
                .toList();
    }

    /** The manifest without what is overdue. Absent if it stays as it is. */
    private Optional<StoredIndex> next(StoredIndex index, ModSeq lost) {
        Instant now = clock.instant();
        Instant expiry = Clocks.steady(clock).ago(MailboxLimits.INDEX_UPLOAD);
        if (index.needsPurge(lost)) {
            if (index.due().isEmpty()) {
                return Optional.of(index.dueSince(now).planning(List.of(), now, expiry));
            }
            if (!Clocks.isRecent(index.due().get(), RetentionLimits.COPY_PURGE, now)) {
                return Optional.of(index.dropping(expiry));
            }
        }
        return index.hasPlannedBefore(expiry)
                ? Optional.of(index.planning(List.of(), now, expiry))
                : Optional.empty();
    }
}
