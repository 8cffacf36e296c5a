package io.culver.mailbox;

import io.culver.accounts.AccountsConfig;
import io.culver.model.DataSize;
import io.culver.model.QuotaLimits;
import io.culver.runtime.memory.Heap;
import io.culver.runtime.memory.HeapShare;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the mailbox service.
 *
 * @param accountHeap heap for loaded accounts; sort keys may take up to half as much again
 * @param retention how long deleted mail can be restored
 * @param sweptPerSecond accounts per second that are checked for mail beyond the retention; none if
 *     zero
 * @param scannedMessages messages that one search may scan if there is no index; none if zero
 * @param standardQuota of accounts without settings of their own
 * @param indexPurge within which an index that has a copy loses the text of swept mail
 * @param marksAttachments whether new mail gets {@code $HasAttachment}
 */
public record MailboxServiceConfig(
        AccountsConfig accounts,
        DataSize accountHeap,
        Duration retention,
        int sweptPerSecond,
        int scannedMessages,
        QuotaLimits standardQuota,
        Duration indexPurge,
        boolean marksAttachments) {
    /** The default retention. */
    public static final Duration RETENTION = Duration.ofDays(14);

    /** The default for {@code scannedMessages}: scanning them takes one core a few seconds. */
    public static final int SCANNED_MESSAGES = 2_000;

    private static final int MOST_SCANNED_MESSAGES = 100_000;
    private static final int MOST_SWEPT_PER_SECOND = 1000;

    /** With more, the other shares of the heap would become too small to work with. */
    private static final int MOST_ACCOUNT_HEAP_PERCENT = 50;

    public MailboxServiceConfig {
        if (indexPurge.toDays() < 1 || indexPurge.toDays() > 365) {
            throw new IllegalArgumentException("index-purge must be 1d to 365d");
        }
        if (retention.isNegative()) {
            throw new IllegalArgumentException("the retention must not be negative");
        }
        if (scannedMessages < 0 || scannedMessages > MOST_SCANNED_MESSAGES) {
            throw new IllegalArgumentException(
                    "messages scanned by a search must be 0 to " + MOST_SCANNED_MESSAGES);
        }
        if (sweptPerSecond < 0 || sweptPerSecond > MOST_SWEPT_PER_SECOND) {
            throw new IllegalArgumentException(
                    "accounts swept per second must be 0 to " + MOST_SWEPT_PER_SECOND);
        }
    }

    /** A share of this process's heap, for {@code accountHeap}. */
    public static DataSize heapShare(int percent) {
        if (percent < 1 || percent > MOST_ACCOUNT_HEAP_PERCENT) {
            throw new IllegalArgumentException(
                    "account-heap-percent must be 1 to %s, not %s"
                            .formatted(MOST_ACCOUNT_HEAP_PERCENT, percent));
        }
        return new Heap(Heap.ofThisProcess().size(), Optional.empty(), percent)
                .sizeOf(HeapShare.ACCOUNTS);
    }
}
