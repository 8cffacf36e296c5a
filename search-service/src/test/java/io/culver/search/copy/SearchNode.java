package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexKeys;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AttachmentMetrics;
import io.culver.search.ingest.LogFollower;
import io.culver.search.ingest.MemoryFeed;
import io.culver.search.ingest.RecentReader;
import io.culver.search.query.FindMessages;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** A node of the search service without gRPC. Uploads copies when it is closed. */
final class SearchNode implements AutoCloseable {
    private static final CopySettings AT_THE_END =
            new CopySettings(true, 1_000_000, Duration.ofHours(1), DataSize.ofMebibytes(1 << 20));

    private final LuceneThreads threads = new LuceneThreads(2);
    private final CopyReader reader;
    private final OpenIndexes indexes;
    private final CopyScheduler scheduler;
    private final LogFollower follower;
    private final RecentReader recent;
    private final FindMessages messages;

    SearchNode(Path directory, MemoryFeed feed, CopyStore copies) {
        this(directory, feed, copies, AT_THE_END);
    }

    SearchNode(Path directory, MemoryFeed feed, CopyStore copies, CopySettings settings) {
        reader = new CopyReader(copies);
        indexes =
                new OpenIndexes(
                        IndexSettings.of(directory), reader, IndexKeys.none(), Clock.systemUTC());
        scheduler = new CopyScheduler(settings, copies, indexes, Clock.systemUTC());
        var metrics = new AttachmentMetrics(new SimpleMeterRegistry());
        follower =
                new LogFollower(
                        feed, indexes, threads, DocumentReader.NONE, metrics, scheduler::indexed);
        recent = new RecentReader(feed, indexes, follower, DocumentReader.NONE, metrics);
        messages =
                new FindMessages(indexes, threads, recent, follower, (_, _) -> true, (_, _) -> {});
    }

    /** Indexes all mail first, so that copies contain it. */
    List<Long> find(AccountId account, SearchCriteria criteria, ModSeq seq) {
        var cancellation = new Cancellation();
        follower.awaitIndexed(seq, account, cancellation);
        var found = messages.find(account, List.of(criteria), seq, cancellation, cancellation);
        return Arrays.stream(found.emails().getFirst().toArray()).boxed().toList();
    }

    long fetched() {
        return reader.fetched();
    }

    long discarded() {
        return reader.discarded();
    }

    long renewed() {
        return scheduler.renewed();
    }

    void uploadDue() {
        scheduler.uploadDue();
    }

    @Override
    public void close() {
        recent.close();
        follower.close();
        scheduler.close();
        reader.close();
        threads.close();
        indexes.close();
    }
}
