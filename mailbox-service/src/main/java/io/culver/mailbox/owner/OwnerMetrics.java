package io.culver.mailbox.owner;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Scope;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/** Metrics and traces of owners. */
public final class OwnerMetrics {
    private final MeterRegistry meters;
    private final Tracer tracer;
    private final Timer commits;
    private final DistributionSummary groups;
    private final Counter lostRaces;
    private final Counter unknownOutcomes;
    private final Counter headReads;
    private final DistributionSummary checkpoints;
    private final Timer loads;
    private final Counter outlines;
    private final Counter tooLarge;
    private final Counter evictions;
    private final Counter refusedLoads;
    private final Counter damages;
    private final Timer sweeps;
    private final Counter sweptContents;
    private final Counter failedSweeps;

    public OwnerMetrics(MeterRegistry meters, Tracer tracer) {
        this.meters = meters;
        this.tracer = tracer;
        commits =
                Timer.builder("culver_owner_commit_seconds")
                        .description("Duration of a commit, until the outcome is known")
                        .publishPercentileHistogram()
                        .register(meters);
        groups =
                DistributionSummary.builder("culver_owner_commit_entries")
                        .description("Entries per commit")
                        .register(meters);
        lostRaces =
                Counter.builder("culver_owner_commit_lost_total")
                        .description("Commits lost to another node's commit, and retried")
                        .register(meters);
        unknownOutcomes =
                Counter.builder("culver_owner_commit_unknown_total")
                        .description("Appends whose outcome the store did not report")
                        .register(meters);
        headReads =
                Counter.builder("culver_owner_head_reads_total")
                        .description("Reads of a log's head")
                        .register(meters);
        checkpoints =
                DistributionSummary.builder("culver_owner_checkpoint_size_bytes")
                        .description("Size of a checkpoint's new objects")
                        .baseUnit("bytes")
                        .register(meters);
        loads =
                Timer.builder("culver_owner_load_seconds")
                        .description("Loading an account from its checkpoint and its log")
                        .register(meters);
        outlines = meters.counter("culver_owner_outline_reads_total");
        tooLarge = meters.counter("culver_owner_too_large_total");
        evictions = evictionCounter(meters);
        refusedLoads = refusedLoadCounter(meters);
        damages =
                Counter.builder("culver_owner_damages_total")
                        .description("Accounts found damaged")
                        .register(meters);
        sweeps = sweepTimer(meters);
        sweptContents =
                Counter.builder("culver_sweeper_contents_total")
                        .description("Contents deleted after their retention")
                        .register(meters);
        failedSweeps =
                Counter.builder("culver_sweeper_failures_total")
                        .description("Sweeps that failed")
                        .register(meters);
    }

    private static Counter evictionCounter(MeterRegistry meters) {
        return Counter.builder("culver_owner_evictions_total")
                .description("Accounts dropped from memory to make room for others")
                .register(meters);
    }

    private static Counter refusedLoadCounter(MeterRegistry meters) {
        return Counter.builder("culver_owner_loads_refused_total")
                .description("Loads of accounts that were refused, as their turn did not come")
                .register(meters);
    }

    private static Timer sweepTimer(MeterRegistry meters) {
        return Timer.builder("culver_sweeper_round_seconds")
                .description("Duration of sweeping one account")
                .register(meters);
    }

    void countDamaged(Collection<AccountId> accounts) {
        Gauge.builder("culver_owner_damaged", accounts, Collection::size)
                .description("Damaged accounts, which this node does not change")
                .strongReference(true)
                .register(meters);
    }

    /** One gauge for all accounts: there may be too many for one each. */
    void countWaiting(Supplier<Number> requests) {
        Gauge.builder("culver_owner_waiting", requests)
                .description("Requests that wait for a commit")
                .register(meters);
    }

    void countAccounts(Supplier<Number> accounts) {
        Gauge.builder("culver_owner_accounts", accounts)
                .description("Accounts in memory")
                .register(meters);
    }

    void weighAccounts(Supplier<Number> octets, DataSize share) {
        Gauge.builder("culver_owner_heap_max_bytes", share::octets)
                .description("Heap that the accounts in memory may take")
                .baseUnit("bytes")
                .register(meters);
        Gauge.builder("culver_owner_heap_bytes", octets)
                .description("Estimated heap size of the accounts in memory")
                .baseUnit("bytes")
                .register(meters);
    }

    void outlineRead() {
        outlines.increment();
    }

    void tooLarge() {
        tooLarge.increment();
    }

    void evicted() {
        evictions.increment();
    }

    void loadRefused() {
        refusedLoads.increment();
    }

    void damageFound() {
        damages.increment();
    }

    /**
     * Times a commit. Its span belongs to the trace of the first request and has links to the
     * others.
     */
    <T> T timeCommit(List<PendingRequest> group, Supplier<T> commit) {
        SpanBuilder builder =
                tracer.spanBuilder("commit")
                        .setParent(group.getFirst().trace())
                        .setAttribute("requests", group.size());
        group.stream()
                .skip(1)
                .forEach(it -> builder.addLink(Span.fromContext(it.trace()).getSpanContext()));
        Span span = builder.startSpan();
        try (Scope _ = span.makeCurrent()) {
            return commits.record(commit);
        } finally {
            span.end();
        }
    }

    <T> T timeSweep(Supplier<T> sweep) {
        return sweeps.record(sweep);
    }

    void swept(int contents) {
        sweptContents.increment(contents);
    }

    void sweepFailed() {
        failedSweeps.increment();
    }

    <T> T timeLoad(Supplier<T> load) {
        return loads.record(load);
    }

    void grouped(int entries) {
        groups.record(entries);
    }

    void lostRace() {
        lostRaces.increment();
    }

    void unknownOutcome() {
        unknownOutcomes.increment();
    }

    void headRead() {
        headReads.increment();
    }

    void checkpointed(long octets) {
        checkpoints.record((double) octets);
    }
}
