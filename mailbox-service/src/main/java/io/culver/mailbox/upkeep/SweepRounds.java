package io.culver.mailbox.upkeep;

import io.culver.accounts.directory.SplitNames;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.mailbox.peer.SweepShare;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sweeps all accounts periodically, deleting data beyond its retention. Accounts that change sweep
 * themselves; this reaches the others, and removes deleted accounts whose retention has ended.
 *
 * <p>Time is divided into <em>steps</em> of {@link RetentionLimits#SWEEP_STEP}. The steps belong to
 * the slices of the directory in rotation, and each slice belongs to one node. So nothing is
 * stored, and a node reads only its share. One pass of the {@link Round} does the work of one step.
 *
 * <p>A <em>cycle</em> has one step for each slice; metrics and log lines call it a round. While
 * nodes change, a slice may be swept twice, which does no harm, or wait for the next cycle.
 */
public final class SweepRounds {
    private static final Logger log = LoggerFactory.getLogger(SweepRounds.class);

    private final AccountDirectory directory;
    private final Predicate<AccountId> sweeper;
    private final AccountRemoval removals;
    private final Peers peers;
    private final Clock clock;

    private final Duration interval;
    private final Counter checked;
    private final Counter failures;
    private final Counter cycles;
    private final MeterRegistry meters;

    /** The step in which this node last swept each slice. */
    private final Map<DirectorySlice, Long> sweptIn = new HashMap<>();

    /** The number of accounts in each slice when this node last listed it. */
    private final Map<DirectorySlice, Long> sizes = new HashMap<>();

    /** The value of the gauge {@code culver_accounts}; absent until the first count. */
    private Optional<AtomicLong> accounts = Optional.empty();

    private Progress progress = new Progress();

    /** Absent before the first pass. */
    private Optional<Long> nextStep = Optional.empty();

    private long finishedSteps;

    /**
     * @param sweeper sweeps an account of this node, and returns whether anything was due
     * @param interval the pause between two accounts
     */
    public SweepRounds(
            AccountDirectory directory,
            Predicate<AccountId> sweeper,
            AccountRemoval removals,
            Peers peers,
            Clock clock,
            Duration interval,
            MeterRegistry meters) {
        this.directory = directory;
        this.sweeper = sweeper;
        this.removals = removals;
        this.peers = peers;
        this.clock = clock;

        this.interval = interval;
        this.meters = meters;
        checked =
                Counter.builder("culver_sweeper_accounts_total")
                        .description("Accounts that were swept")
                        .register(meters);
        failures = meters.counter("culver_sweeper_failures_total");
        cycles =
                Counter.builder("culver_sweeper_rounds_total")
                        .description("Completed rounds over all accounts")
                        .register(meters);
    }

    public Round round() {
        return Round.every(RetentionLimits.SWEEP_STEP, "sweep", this::sweepNextStep)
                .firstAfter(RetentionLimits.SWEEP_START);
    }

    private void sweepNextStep(Pass pass) {
        long step = nextStep.orElseGet(this::stepNow);
        pass.mayTake(RetentionLimits.SWEEP_STEP.multipliedBy(DirectorySlice.COUNT / 4));
        pass.fallsBehind(RetentionLimits.SWEEP_STEP.multipliedBy(stepNow() - step));
        sweepUpTo(step, pass);
        if (++finishedSteps % DirectorySlice.COUNT == 0) {
            cycles.increment();
            progress.log("Swept all accounts");
            progress = new Progress();
        }
        long next = alignWithClock(step + 1);
        nextStep = Optional.of(next);
        long beginMillis = next * RetentionLimits.SWEEP_STEP.toMillis();
        pass.nextAfter(Duration.ofMillis(Math.max(0, beginMillis - clock.millis())));
    }

    /** The number of steps since 1970. */
    private long stepNow() {
        return clock.millis() / RetentionLimits.SWEEP_STEP.toMillis();
    }

    /**
     * Returns this step, unless it is far from the clock. A node that is late skips only whole
     * cycles, so that it misses no slice.
     */
    private long alignWithClock(long step) {
        long late = stepNow() - step;
        if (late >= 0) {
            long skipped = late - late % DirectorySlice.COUNT;
            sweptIn.replaceAll((_, it) -> it + skipped);
            return step + skipped;
        }
        if (late < -RetentionLimits.SWEEP_CATCH_UP) {
            return stepNow(); // the clock was set back
        }
        return step;
    }

    /**
     * Sweeps this node's slices of this step and of recent ones, each once. It may have got a
     * recent one from another node, or have started since.
     */
    private void sweepUpTo(long step, Pass pass) {
        SweepShare share = pass.share();
        tryListing(() -> countAccounts(share));
        for (long past = step - RetentionLimits.SWEEP_CATCH_UP; past <= step; past++) {
            var slice = new DirectorySlice(Math.floorMod(past, DirectorySlice.COUNT));
            if (share.slices().test(slice) && !Objects.equals(sweptIn.put(slice, past), past)) {
                sweep(slice, share, pass::pause);
            }
        }
    }

    /** Removes the accounts of a slice that were deleted long ago, and sweeps the others. */
    public void sweep(DirectorySlice slice, SweepShare share, Pause pause) {
        Consumer<Deletion> remove =
                deletion -> {
                    if (!share.leftOut().test(deletion.entry().account())) {
                        removeIfDue(deletion, pause);
                    }
                };
        Consumer<AccountId> sweep =
                account -> {
                    if (!share.leftOut().test(account)) {
                        progress.count(sweepAccount(account));
                        pause.forAbout(interval);
                    }
                };
        tryListing(() -> directory.forEachDeletion(slice, slice, remove));
        tryListing(() -> list(slice, sweep));
    }

    private void tryListing(Runnable listing) {
        try {
            listing.run();
        } catch (CancellationException end) {
            throw end;
        } catch (RuntimeException failure) {
            failures.increment();
            log.atWarn()
                    .setCause(failure)
                    .log("Accounts could not be listed for sweeping; the next round retries");
        }
    }

    /**
     * Sets the gauge of this node's accounts. It counts new slices at once, as their sweep may be
     * hours away. In a large directory it counts a sample, and assumes its average for the other
     * slices.
     */
    private void countAccounts(SweepShare share) {
        List<DirectorySlice> own = DirectorySlice.ALL.stream().filter(share.slices()).toList();
        for (DirectorySlice slice : own) {
            if (!sizes.containsKey(slice) && listed() < RetentionLimits.SWEEP_SAMPLE) {
                sizes.put(slice, 0L); // if it cannot be listed, its sweep counts it
                list(slice, _ -> {});
            }
        }
        long unlisted = own.stream().filter(it -> !sizes.containsKey(it)).count();
        long count =
                own.stream().mapToLong(it -> sizes.getOrDefault(it, 0L)).sum()
                        + unlisted * listed() / Math.max(1, sizes.size());
        if (accounts.isEmpty()) {
            accounts = Optional.of(new AtomicLong(count));
            Gauge.builder("culver_accounts", accounts.get(), AtomicLong::get).register(meters);
        }
        accounts.get().set(count);
    }

    private long listed() {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Visits the accounts of a slice, counts them, and checks their names. */
    private void list(DirectorySlice slice, Consumer<AccountId> visitor) {
        var count = new AtomicLong();
        directory.forEach(
                slice,
                slice,
                entry -> {
                    count.incrementAndGet();
                    SplitNames.report(entry, directory);
                    visitor.accept(entry.account());
                });
        sizes.put(slice, count.get());
    }

    private void removeIfDue(Deletion deletion, Pause pause) {
        try {
            if (removals.isDue(deletion)) {
                StandbyWork.REMOVING.run(
                        () -> removals.remove(deletion, () -> pause.forAbout(interval)));
            }
        } catch (CancellationException end) {
            throw end;
        } catch (RuntimeException failure) {
            failures.increment();
            log.atWarn()
                    .addKeyValue("account", deletion.entry().account())
                    .setCause(failure)
                    .log("Deleted account not removed; the next round retries");
        }
    }

    private boolean sweepAccount(AccountId account) {
        checked.increment();
        try {
            return peers.belongsElsewhere(account) ? peers.sweep(account) : sweeper.test(account);
        } catch (RuntimeException failure) {
            failures.increment();
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Account not swept; the next round retries");
            return false;
        }
    }

    /** The progress of a cycle. */
    private static final class Progress {
        private long accounts;
        private long swept;

        void count(boolean isSwept) {
            accounts++;
            swept += isSwept ? 1 : 0;
            if (accounts % RetentionLimits.SWEEP_REPORT == 0) {
                log("Sweeping accounts");
            }
        }

        void log(String text) {
            log.atInfo().addKeyValue("accounts", accounts).addKeyValue("swept", swept).log(text);
        }
    }
}
