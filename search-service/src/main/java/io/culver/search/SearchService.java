package io.culver.search;

import io.culver.file.FailedWrites;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.proto.ErrorInterceptor;
import io.culver.proto.log.ReceivedFacts;
import io.culver.proto.routing.Nodes;
import io.culver.search.copy.CopyReader;
import io.culver.search.copy.CopyScheduler;
import io.culver.search.copy.CopyStore;
import io.culver.search.copy.UnusedIndexes;
import io.culver.search.extract.DocumentReader;
import io.culver.search.extract.WorkerPool;
import io.culver.search.grpc.GrpcAccountFeed;
import io.culver.search.grpc.GrpcCopyStore;
import io.culver.search.grpc.GrpcKeySource;
import io.culver.search.grpc.SearchGrpcService;
import io.culver.search.grpc.UpkeepGrpcService;
import io.culver.search.index.IndexKeys;
import io.culver.search.index.IndexSource;
import io.culver.search.index.KeySource;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AccountFeed;
import io.culver.search.ingest.AttachmentMetrics;
import io.culver.search.ingest.CopyCompleter;
import io.culver.search.ingest.DeletedAccounts;
import io.culver.search.ingest.EagerFollower;
import io.culver.search.ingest.FollowListener;
import io.culver.search.ingest.IndexRenewal;
import io.culver.search.ingest.LogFollower;
import io.culver.search.ingest.RecentReader;
import io.culver.search.ingest.RenewalBudget;
import io.culver.search.ingest.RenewalPass;
import io.culver.search.ingest.RenewalSweep;
import io.culver.search.limits.SearchLimits;
import io.culver.search.purge.CopyPurge;
import io.culver.search.purge.IndexPurge;
import io.culver.search.purge.Purges;
import io.culver.search.query.FindInCopy;
import io.culver.search.query.FindMessages;
import io.culver.search.upkeep.InspectIndex;
import io.culver.search.upkeep.RebuildIndex;
import io.culver.search.upkeep.VerifyIndex;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the objects of a search service, and owns them until it is closed. */
public final class SearchService implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SearchService.class);

    /** The directory for the fresh indexes of {@link VerifyIndex}. */
    private static final String VERIFY_DIRECTORY = "verify";

    /**
     * The logger of Lucene's warning about a faster, still incubating vector module, which our
     * queries do not use. The field keeps the logger from being garbage-collected with its level.
     */
    private static final java.util.logging.Logger VECTORS =
            java.util.logging.Logger.getLogger(
                    "org.apache.lucene.internal.vectorization.VectorizationProvider");

    static {
        VECTORS.setLevel(Level.SEVERE);
    }

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("search-timer").daemon().factory());
    private final MeterRegistry meters;
    private final LuceneThreads queryThreads;

    /** Separate threads for indexing, so that queries do not wait for it. */
    private final LuceneThreads indexingThreads;

    private final OpenIndexes indexes;
    private final WorkerPool workers;
    private final LogFollower follower;
    private final RecentReader recent;
    private final FindInCopy findInCopy;
    private final IndexRenewal renewal;
    private final RenewalSweep sweep;
    private final Purges purges;
    private final SearchGrpcService service;
    private final UpkeepGrpcService upkeep;
    private final VerifyIndex verifyIndex;
    private final CopyReader copyReader;
    private final CopyScheduler copyScheduler;

    private SearchService(
            SearchConfig config,
            AccountFeed feed,
            CopyStore copies,
            KeySource keys,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        this.meters = meters;
        this.queryThreads = new LuceneThreads(config.threads());
        this.indexingThreads = new LuceneThreads(config.threads());
        this.copyReader = new CopyReader(copies);
        boolean hasCopies = config.copies().areKept();
        IndexSource source = hasCopies ? copyReader : IndexSource.NONE;
        this.indexes =
                new OpenIndexes(config.indexes(), source, new IndexKeys(keys, random), clock);
        this.copyScheduler = new CopyScheduler(config.copies(), copies, indexes, clock);
        this.workers = new WorkerPool(config.workers(), timer);
        DocumentReader documents = config.attachments() ? workers : DocumentReader.NONE;
        var metrics = new AttachmentMetrics(meters);
        FollowListener copied = hasCopies ? copyScheduler::indexed : (_, _) -> {};
        this.renewal =
                new IndexRenewal(
                        indexes,
                        it ->
                                new RenewalPass(
                                        it, feed, indexes, indexingThreads, documents, metrics),
                        copied,
                        timer,
                        random,
                        new RenewalBudget(config.renewalRate(), System::nanoTime));
        this.follower =
                new LogFollower(
                        feed, indexes, indexingThreads, documents, metrics, andRenewing(copied));
        this.sweep = new RenewalSweep(indexes, follower, renewal, clock);
        this.recent = new RecentReader(feed, indexes, follower, documents, metrics);
        this.findInCopy =
                new FindInCopy(indexes, copyReader, new CopyCompleter(feed, documents, metrics));
        this.purges = purges(feed, copies, hasCopies);
        this.service = queries(config, followDeletions(feed, copies, random), random);
        this.verifyIndex =
                new VerifyIndex(
                        feed,
                        indexes,
                        follower,
                        indexingThreads,
                        documents,
                        metrics,
                        config.indexes().root().resolve(VERIFY_DIRECTORY),
                        clock);
        this.upkeep =
                new UpkeepGrpcService(
                        new InspectIndex(indexes, queryThreads, copyReader),
                        new RebuildIndex(feed, indexes, follower, copyReader, copyScheduler),
                        verifyIndex,
                        purges);
        startMaintenance(config, copies, clock);
        register();
    }

    private FollowListener andRenewing(FollowListener listener) {
        return (account, messages) -> {
            listener.followed(account, messages);
            var _ = renewal.start(account);
        };
    }

    private SearchGrpcService queries(
            SearchConfig config, DeletedAccounts deleted, RandomGenerator random) {
        Predicate<AccountId> hasCopy = config.copies().areKept() ? copyReader::has : _ -> false;
        return new SearchGrpcService(
                config.name(),
                new FindMessages(
                        indexes,
                        queryThreads,
                        recent,
                        follower,
                        renewal::awaitBriefly,
                        renewal::awaitText),
                findInCopy,
                new EagerFollower(
                        follower, config.isEager(), indexes::isHere, hasCopy, timer, random),
                purges,
                deleted,
                timer);
    }

    private Purges purges(AccountFeed feed, CopyStore copies, boolean hasCopies) {
        var local = new IndexPurge(feed, indexes, follower, indexingThreads);
        var withCopy = new CopyPurge(local, copies, copyReader, copyScheduler);
        return new Purges(local, hasCopies ? Optional.of(withCopy) : Optional.empty(), meters);
    }

    private DeletedAccounts followDeletions(
            AccountFeed feed, CopyStore copies, RandomGenerator random) {
        var deleted =
                new DeletedAccounts(
                        feed,
                        indexes,
                        account -> copies.drop(account, Optional.empty()),
                        timer,
                        random);
        deleted.start();
        return deleted;
    }

    private void startMaintenance(SearchConfig config, CopyStore copies, Clock clock) {
        if (config.copies().areKept()) {
            var unused = new UnusedIndexes(indexes, copies, clock);
            schedule(SearchLimits.ACCOUNT_SWEEP, () -> Thread.startVirtualThread(unused::sweep));
        }
        if (config.isEager()) {
            sweep.start();
        }
        purges.start();
        verifyIndex.deleteLeftovers();
        schedule(SearchLimits.MAINTENANCE, this::maintain);
        schedule(SearchLimits.COPY_CHECK, copyScheduler::uploadDue);
    }

    private void schedule(Duration interval, Runnable work) {
        long millis = interval.toMillis();
        var _ = timer.scheduleWithFixedDelay(work, millis, millis, TimeUnit.MILLISECONDS);
    }

    private void register() {
        Gauge.builder(FailedWrites.METRIC, indexes.failures()::gauge)
                .tag(FailedWrites.PART, "index")
                .register(meters);
        Gauge.builder("search_open_indexes", indexes, OpenIndexes::count).register(meters);
        Gauge.builder("search_open_indexes_heap_bytes", indexes, OpenIndexes::heap)
                .register(meters);
        FunctionCounter.builder("search_evicted_indexes_total", indexes, OpenIndexes::evicted)
                .register(meters);
        Gauge.builder(
                        "search_waiting_tasks",
                        () -> queryThreads.waiting() + indexingThreads.waiting())
                .register(meters);
        Gauge.builder("search_attachment_workers", workers, WorkerPool::count).register(meters);
        FunctionCounter.builder("search_indexed_messages_total", follower, LogFollower::messages)
                .register(meters);
        FunctionCounter.builder(
                        "search_copies_renewed_total", copyScheduler, CopyScheduler::renewed)
                .register(meters);
        FunctionCounter.builder("search_copies_fetched_total", copyReader, CopyReader::fetched)
                .register(meters);
        FunctionCounter.builder("search_copies_searched_total", findInCopy, FindInCopy::searches)
                .register(meters);
        FunctionCounter.builder("search_copies_read_bytes_total", copyReader, CopyReader::octets)
                .register(meters);
        FunctionCounter.builder("search_copies_discarded_total", copyReader, CopyReader::discarded)
                .register(meters);
    }

    /** Starts a service that indexes the mail of a mailbox service. */
    public static SearchService start(
            SearchConfig config,
            Nodes mailbox,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        return start(
                config,
                new GrpcAccountFeed(mailbox),
                new GrpcCopyStore(mailbox),
                new GrpcKeySource(mailbox),
                clock,
                random,
                meters);
    }

    /** Starts a service with another source of mail, for tests. */
    static SearchService start(
            SearchConfig config,
            AccountFeed feed,
            CopyStore copies,
            KeySource keys,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        return new SearchService(config, feed, copies, keys, clock, random, meters);
    }

    /**
     * The gRPC service for queries. Its calls block: the server needs an executor of virtual
     * threads.
     */
    public ServerServiceDefinition definition() {
        return ServerInterceptors.intercept(
                service,
                errors(fault -> log.atError().setCause(fault).log("Search query failed")),
                new ReceivedFacts());
    }

    /** The gRPC service for the administration of indexes. Its calls block, too. */
    public ServerServiceDefinition upkeep() {
        return ServerInterceptors.intercept(
                upkeep,
                errors(fault ->
                        log.atError().setCause(fault).log("Search index administration failed")),
                new ReceivedFacts());
    }

    private ErrorInterceptor errors(Consumer<Throwable> faults) {
        return new ErrorInterceptor(
                faults,
                limit -> meters.counter("search_limit_hits_total", "limit", limit).increment(),
                fault -> FailedWrites.refusal("The search service", fault));
    }

    private void maintain() {
        purges.encryptSoon();
        var _ = indexingThreads.submit(this::maintainIndexes);
    }

    private boolean maintainIndexes() {
        try {
            indexes.makeRoom(DataSize.ZERO);
            indexes.maintain();
            return true;
        } catch (IOException | RuntimeException e) {
            log.atWarn()
                    .setCause(e)
                    .log("Search indexes could not be committed; the next attempt is in 30 s");
            return false;
        }
    }

    /** Stops indexing, waits for running tasks, commits and closes all indexes. */
    @Override
    public void close() {
        sweep.close();
        purges.close();
        workers.close(); // while the timer can still kill them
        timer.shutdownNow();
        renewal.close();
        verifyIndex.close();
        findInCopy.close();
        recent.close();
        follower.close();
        copyScheduler.close();
        copyReader.close();
        indexingThreads.close();
        queryThreads.close();
        indexes.close();
    }
}
