package io.culver.search.ingest;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.search.extract.Document;
import io.culver.search.extract.DocumentReader;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.CutSigns;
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
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * One pass over the outdated messages of an account, in steps. It begins with those that were cut,
 * as searches wait for them, and continues with the newest, which users search for most. Not
 * thread-safe.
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

    /** The messages that were cut, and that the pass has visited. */
    private final Set<Long> visitedCut = new HashSet<>();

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

    /** Finds out which messages were cut, unless that is known. Any thread may call this. */
    void review() throws IOException {
        try (OpenIndexes.Lease lease = indexes.tryBorrow(account).orElse(null)) {
            if (lease != null && lease.isTrusted()) {
                review(lease.index());
                run(lease.index()::outdated); // ends the review if it has chosen nothing
            }
        }
    }

    private void review(AccountIndex index) {
        var cut = new CutMail(feed, account, contents);
        index.review().chooseCut(() -> cut.among(run(() -> index.read(CutSigns::in))));
    }

    private boolean step(OpenIndexes.Lease lease, RenewalBudget budget) {
        AccountIndex index = lease.index();
        review(index);
        Roaring64NavigableMap outdated = run(index::outdated);
        List<EmailId> cut = nextCut(outdated, index.review());
        if (!cut.isEmpty()) {
            renew(cut, index, budget);
            run(index::outdated); // lets the searches go on that have waited for these
            return true;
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

    private List<EmailId> nextCut(Roaring64NavigableMap outdated, Review review) {
        List<EmailId> next =
                outdated.stream()
                        .filter(it ->
                                review.mayMissText()
                                        && review.isCut(it)
                                        && !visitedCut.contains(it))
                        .limit(SearchLimits.RENEWAL_STEP_CUT)
                        .mapToObj(EmailId::new)
                        .toList();
        next.forEach(it -> visitedCut.add(it.value()));
        return next;
    }

    private List<EmailId> next(LongIterator descending) {
        List<EmailId> next = new ArrayList<>();
        while (descending.hasNext() && next.size() < SearchLimits.RENEWAL_STEP) {
            long email = descending.next();
            if (email < reached && !visitedCut.contains(email)) {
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
                    for (FeedReader.StoredMail mail : batch) {
                        deleted.remove(mail.email());
                        budget.count(mail.meta().map(it -> it.size().octets()).orElse(0L));
                    }
                    replace(batch, index);
                    return true;
                });
        change(() -> index.delete(deleted));
    }

    private void replace(List<FeedReader.StoredMail> batch, AccountIndex index) {
        List<MailText> replaced = new ArrayList<>(run(() -> replaceHeld(batch, index)));
        var writer = new LongMail(indexes, index, this::change);
        for (FeedReader.StoredMail mail : batch) {
            if (mail.isLong()) {
                writer.add(contents, mail, it -> run(() -> isBetter(it, index)))
                        .ifPresent(replaced::add);
            }
        }
        renewed += replaced.size();
        isComplete &=
                replaced.size() == batch.size()
                        && replaced.stream()
                                .noneMatch(it -> SkippedDocuments.isPassing(it.skipped()));
    }

    private static List<MailText> replaceHeld(List<FeedReader.StoredMail> batch, AccountIndex index)
            throws IOException {
        List<MailText> better = new ArrayList<>();
        for (FeedReader.StoredMail mail : batch) {
            if (!mail.isLong()) {
                MailText text = mail.text();
                if (isBetter(text, index)) {
                    better.add(text);
                }
            }
        }
        index.add(better.stream().map(PreparedMail::of).toList());
        return better;
    }

    /**
     * A message that cannot be read completely keeps its entry, which may have more text. But
     * searches must not wait until a message is repaired that was cut, or whose documents wait for
     * a worker.
     */
    private static boolean isBetter(MailText text, AccountIndex index) throws IOException {
        return !SkippedDocuments.awaitWorker(text.skipped())
                && (!FeedReader.isDamaged(text) || isAwaited(text.email(), index));
    }

    private static boolean isAwaited(EmailId email, AccountIndex index) throws IOException {
        return (index.review().mayMissText() && index.review().isCut(email.value()))
                || index.readSearched(SkippedDocuments::awaitingWorker).contains(email);
    }

    private void change(LongMail.Step step) {
        run(() -> {
            step.run();
            return true;
        });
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
