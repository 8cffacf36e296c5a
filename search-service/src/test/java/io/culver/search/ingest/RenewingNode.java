package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.query.FindMessages;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;

/** The parts of a search node that index, renew and search. */
public final class RenewingNode implements AutoCloseable {
    final OpenIndexes indexes;
    final IndexRenewal renewal;
    final LogFollower follower;
    final FindMessages messages;
    final AtomicLong renewed = new AtomicLong();
    private final LuceneThreads threads = new LuceneThreads(2);
    private final RecentReader recent;

    public RenewingNode(
            Path directory,
            AccountFeed feed,
            DocumentReader documents,
            ScheduledExecutorService timer) {
        this(IndexSettings.of(directory), feed, documents, timer);
    }

    RenewingNode(
            IndexSettings settings,
            AccountFeed feed,
            DocumentReader documents,
            ScheduledExecutorService timer) {
        var metrics = new AttachmentMetrics(new SimpleMeterRegistry());
        indexes = new OpenIndexes(settings, Clock.systemUTC());
        renewal =
                new IndexRenewal(
                        indexes,
                        it -> new RenewalPass(it, feed, indexes, threads, documents, metrics),
                        (_, count) -> renewed.addAndGet(count),
                        timer,
                        new Random(1),
                        new RenewalBudget(DataSize.ofMebibytes(8), System::nanoTime));
        follower =
                new LogFollower(
                        feed,
                        indexes,
                        threads,
                        documents,
                        metrics,
                        (account, _) -> {
                            var _ = renewal.start(account);
                        });
        recent = new RecentReader(feed, indexes, follower, documents, metrics);
        messages =
                new FindMessages(
                        indexes, threads, recent, follower, (_, _) -> true, renewal::awaitText);
    }

    public OpenIndexes indexes() {
        return indexes;
    }

    public List<Long> find(AccountId account, SearchCriteria criteria, ModSeq seq) {
        var caller = new Cancellation();
        FindMessages.Found found = messages.find(account, List.of(criteria), seq, caller, caller);
        return Arrays.stream(found.emails().getFirst().toArray()).boxed().toList();
    }

    @Override
    public void close() {
        renewal.close();
        recent.close();
        follower.close();
        threads.close();
        indexes.close();
    }
}
