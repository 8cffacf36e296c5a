package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.time.Clocks;
import io.culver.runtime.Waits;
import io.culver.search.index.IndexSnapshot;
import io.culver.search.index.OpenIndexes;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import org.apache.lucene.store.RateLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads copies of indexes: after a number of new messages, after some time, and when the service
 * stops. Best effort: a node that downloads an old copy indexes the missing messages.
 */
public final class CopyScheduler implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CopyScheduler.class);

    private final CopySettings settings;
    private final OpenIndexes indexes;
    private final CopyWriter writer;
    private final Clock clock;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(
                    SearchLimits.COPIES_AT_ONCE,
                    Thread.ofPlatform().daemon().name("copy-write-", 0).factory());

    private final Map<AccountId, Backlog> backlogs = new ConcurrentHashMap<>();
    private final Set<AccountId> running = ConcurrentHashMap.newKeySet();

    /** Accounts whose copies were uploaded or checked since the start. */
    private final Set<AccountId> checked = ConcurrentHashMap.newKeySet();

    private final LongAdder renewed = new LongAdder();

    public CopyScheduler(CopySettings settings, CopyStore store, OpenIndexes indexes, Clock clock) {
        this.settings = settings;
        this.indexes = indexes;
        this.writer = new CopyWriter(store, rateLimiter(settings.perSecond()));
        this.clock = Clocks.monotonic(clock);
    }

    private static RateLimiter rateLimiter(DataSize perSecond) {
        return new RateLimiter.SimpleRateLimiter(
                (double) perSecond.octets() / DataSize.ofMebibytes(1).octets());
    }

    /**
     * The changes that a copy lacks.
     *
     * @param since the time of the first one
     */
    private record Backlog(Instant since, long messages) {
        Backlog and(Backlog more) {
            return new Backlog(since, messages + more.messages);
        }
    }

    /** The number of copies that were uploaded or found current. */
    public long renewed() {
        return renewed.sum();
    }

    /**
     * Records that an account's index was updated. Until the account's copy has been checked,
     * updates without new messages count, too, because the copy may be old.
     */
    public void indexed(AccountId account, long messages) {
        boolean isRelevant = messages > 0 || !checked.contains(account);
        if (isRelevant && backlogs.size() < SearchLimits.KNOWN_COPIES) {
            Backlog backlog =
                    backlogs.merge(account, new Backlog(clock.instant(), messages), Backlog::and);
            if (backlog.messages >= settings.messages()) {
                start(account);
            }
        }
    }

    /** Uploads a copy at once, or after the upload that is running. */
    public void uploadSoon(AccountId account) {
        if (backlogs.size() < SearchLimits.KNOWN_COPIES) {
            backlogs.put(account, new Backlog(Instant.EPOCH, 0));
            start(account);
        }
    }

    /** Cancels the pending upload of an index that is about to be rebuilt. */
    public void cancel(AccountId account) {
        backlogs.remove(account);
    }

    /**
     * Starts uploads of copies that have been outdated for longer than the configured delay. To be
     * called regularly.
     */
    public void uploadDue() {
        Instant due = clock.instant().minus(settings.delay());
        backlogs.forEach((account, backlog) -> {
            if (!backlog.since.isAfter(due)) {
                start(account);
            }
        });
    }

    private void start(AccountId account) {
        if (running.add(account)) {
            try {
                threads.execute(() -> upload(account));
            } catch (RejectedExecutionException _) {
                running.remove(account); // the service is stopping
            }
        }
    }

    private void upload(AccountId account) {
        backlogs.remove(account); // first, because later messages may not be in the snapshot
        try {
            Optional<CopyWriter.Outcome> outcome = write(account);
            if (outcome.equals(Optional.of(CopyWriter.Outcome.LOST))) {
                retryLater(account);
            } else if (outcome.isPresent()) {
                renewed.increment();
                markChecked(account);
            }
        } catch (IOException | RuntimeException e) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Search index copy could not be uploaded; the upload is retried later");
            retryLater(account);
        } finally {
            running.remove(account);
        }
    }

    /** Absent if there is no index. */
    private Optional<CopyWriter.Outcome> write(AccountId account) throws IOException {
        Optional<OpenIndexes.Lease> borrowed = indexes.tryBorrow(account);
        if (borrowed.isEmpty()) {
            return Optional.empty();
        }
        try (OpenIndexes.Lease lease = borrowed.get();
                IndexSnapshot snapshot = lease.index().snapshot()) {
            return Optional.of(writer.write(account, snapshot));
        }
    }

    private void retryLater(AccountId account) {
        backlogs.putIfAbsent(account, new Backlog(clock.instant(), 0));
    }

    private void markChecked(AccountId account) {
        if (checked.size() >= SearchLimits.KNOWN_COPIES) {
            checked.clear(); // their copies are checked once more
        }
        checked.add(account);
    }

    /** Uploads all outdated copies, as far as there is time. */
    @Override
    public void close() {
        backlogs.keySet().forEach(this::start);
        threads.shutdown();
        if (!Waits.within(SearchLimits.COPIES_ON_CLOSE, threads::awaitTermination)) {
            log.atWarn()
                    .addKeyValue("copies", running.size())
                    .log("Search index copies were not completed before the stop");
        }
        threads.shutdownNow();
    }
}
