package io.culver.search.ingest;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mime.MimeLimits;
import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.search.extract.Document;
import io.culver.search.extract.DocumentReader;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.PreparedMail;
import io.culver.search.index.Review;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Gatherers;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * One pass over the outdated messages of an account, in steps. It begins with the newest, which
 * users search for most. Not thread-safe.
 */
public final class RenewalPass {
    private final AccountId account;
    private final OpenIndexes indexes;
    private final LuceneThreads threads;
    private final DocumentReader documents;
    private final AccountFeed feed;
    private final FeedReader contents;

    /** The last email id that the pass has visited. */
    private long reached = Long.MAX_VALUE;

    private long renewed;
    private boolean isComplete = true;
    private boolean canStartWorkers = true;

    public RenewalPass(
            AccountId account,
            AccountFeed feed,
            OpenIndexes indexes,
            LuceneThreads threads,
            DocumentReader documents,
            AttachmentMetrics metrics) {
        this.account = account;
        this.feed = feed;
        this.indexes = indexes;
        this.threads = threads;
        this.documents = documents;
        this.contents =
                new FeedReader(
                        feed, account, new AttachmentReader(feed, account, this::read, metrics));
    }

    /** The number of messages that were indexed again. */
    long renewed() {
        return renewed;
    }

    /** False if a message could not be read completely, and is still outdated. */
    boolean isComplete() {
        return isComplete;
    }

    /**
     * Indexes the next messages. False if there are none, or if the index is gone or was not
     * compared with the account's log: its next use starts another pass.
     */
    boolean step(RenewalBudget budget) throws IOException {
        if (!indexes.isHere(account)) {
            return false; // it has left the disk, and is not worth a download
        }

        try (OpenIndexes.Lease lease = indexes.tryBorrow(account).orElse(null)) {
            if (lease == null || !lease.isTrusted()) {
                return false;
            }
            try {
                return step(lease, budget);
            } catch (UncheckedIOException e) {
                lease.discardIfDamaged(Objects.requireNonNull(e.getCause()));
                throw e;
            }
        }
    }

    private boolean step(OpenIndexes.Lease lease, RenewalBudget budget) {
        AccountIndex index = lease.index();
        Roaring64NavigableMap outdated = run(index::outdated);
        if (index.review().lacksLarge() && isComplete && addLarge(index.review())) {
            outdated = run(index::outdated);
        }
        List<EmailId> next = next(outdated.getReverseLongIterator());
        for (int from = 0; from < next.size() && !lease.isDiscarded(); ) {
            int end = Math.min(from + SearchLimits.BATCH_MESSAGES, next.size());
            renew(next.subList(from, end).reversed(), index, budget);
            reached = next.get(end - 1).value();
            from = end;
            if (budget.debt().isPositive()) {
                break; // to wait without the lease
            }
        }
        return !next.isEmpty();
    }

    /**
     * Returns false if the mailbox node cannot name them yet. The other messages need not wait for
     * that.
     */
    private boolean addLarge(Review review) {
        try {
            List<EmailId> chosen = new ArrayList<>();
            feed.keptLarger(account, MimeLimits.WITHIN_BUDGET_OCTETS).stream()
                    .mapToObj(EmailId::new)
                    .gather(Gatherers.windowFixed(SearchLimits.BATCH_MESSAGES))
                    .forEach(it -> chosen.addAll(contents.mayExceedBudget(it)));
            review.addLarge(chosen);
            return true;
        } catch (MailException failure) {
            if (failure.error() == MailError.NO_SUCH_ACCOUNT) {
                throw failure;
            }
            isComplete = false;
            return false;
        }
    }

    private List<EmailId> next(LongIterator descending) {
        List<EmailId> next = new ArrayList<>();
        while (descending.hasNext() && next.size() < SearchLimits.RENEWAL_STEP) {
            long email = descending.next();
            if (email < reached) {
                next.add(new EmailId(email));
            }
        }
        return next;
    }

    private void renew(List<EmailId> emails, AccountIndex index, RenewalBudget budget) {
        Set<EmailId> deleted = new HashSet<>(emails);
        contents.read(
                emails,
                batch -> {
                    batch.forEach(mail -> deleted.remove(mail.email()));
                    batch.forEach(mail ->
                            budget.count(mail.meta().map(it -> it.size().octets()).orElse(0L)));
                    int whole = run(() -> replace(batch, index));
                    renewed += whole;
                    isComplete &= whole == batch.size();
                    return true;
                });
        run(() -> {
            index.delete(deleted);
            return true;
        });
    }

    /** A message that cannot be read completely keeps its entry, which may have more text. */
    private static int replace(List<FeedReader.StoredMail> batch, AccountIndex index)
            throws IOException {
        List<PreparedMail> whole = new ArrayList<>();
        for (FeedReader.StoredMail mail : batch) {
            MailText text = mail.text();
            if (!SkippedDocuments.isPassing(text.skipped())) {
                whole.add(PreparedMail.of(text));
            }
        }
        index.add(whole);
        return whole.size();
    }

    /** Tries only once in a pass to start a worker: each failure takes time and logs a warning. */
    private DocumentText read(Document document) {
        DocumentText text =
                canStartWorkers ? documents.read(document) : DocumentText.skipped(SkipReason.START);
        canStartWorkers = !text.skipped().equals(Optional.of(SkipReason.START));
        return text;
    }

    /** Not on this thread, because an interrupt would close the index. */
    @CanIgnoreReturnValue
    private <T> T run(LuceneThreads.Work<T> work) {
        try {
            return threads.submit(work).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
