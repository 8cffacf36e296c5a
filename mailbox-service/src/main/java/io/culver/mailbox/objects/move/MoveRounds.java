package io.culver.mailbox.objects.move;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.objects.access.ObjectEnvironment;
import io.culver.mailbox.objects.domain.ObjectName;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.bucket.BucketException;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Visits this node's share of the accounts, and collects its share of the prefixes, round after
 * round. Nodes divide them as they divide sweeping. A round that begins again after a restart reads
 * one row for each account that is not due.
 */
public final class MoveRounds {
    private static final Logger log = LoggerFactory.getLogger(MoveRounds.class);

    private final ObjectEnvironment environment;
    private final Mover mover;
    private final Collector collector;
    private final AccountDirectory directory;
    private final Supplier<Predicate<DirectorySlice>> share;
    private final Counter failures;
    private final Counter rounds;

    /**
     * Creates the task without starting it.
     *
     * @param share the slices that are this node's now
     */
    public MoveRounds(
            ObjectEnvironment environment,
            Mover mover,
            Collector collector,
            AccountDirectory directory,
            Supplier<Predicate<DirectorySlice>> share) {
        this.environment = environment;
        this.mover = mover;
        this.collector = collector;
        this.directory = directory;
        this.share = share;
        failures = environment.meters().counter("culver_objects_failures_total");
        rounds = environment.meters().counter("culver_objects_rounds_total");
    }

    /** Runs until the node stops. */
    public void run() {
        try {
            environment.pause().forAbout(atMostRound(ObjectLimits.FIRST_ROUND));
            while (true) {
                Instant begun = environment.now();
                boolean isDone = tryRound();
                Duration rest =
                        environment
                                .times()
                                .round()
                                .minus(Duration.between(begun, environment.now()));
                environment
                        .pause()
                        .forAbout(atMostRound(isDone ? rest : ObjectLimits.CHECK_INTERVAL));
            }
        } catch (CancellationException _) {
            // The node is stopping.
        }
    }

    /** Checks the buckets until the node stops. */
    public void watch(Runnable afterEach) {
        try {
            while (true) {
                try {
                    environment.watch().check();
                } catch (RuntimeException e) { // the next pause ends the loop if the node stops
                    log.atDebug().setCause(e).log("Buckets not checked; the alarms name the cause");
                }
                afterEach.run();
                environment.pause().forAbout(atMostRound(ObjectLimits.CHECK_INTERVAL));
            }
        } catch (CancellationException _) {
            // The node is stopping.
        }
    }

    private Duration atMostRound(Duration time) {
        return Collections.max(
                List.of(
                        ObjectLimits.LEAST_ROUND,
                        Collections.min(List.of(time, environment.times().round()))));
    }

    private boolean tryRound() {
        try {
            environment.watch().requireSound();
            if (mover.isMoving()) {
                move();
            }
            collect();
            rounds.increment();
            return true;
        } catch (CancellationException end) {
            throw end;
        } catch (BucketException e) {
            environment.watch().failed(e);
        } catch (RuntimeException e) {
            environment.pause().forAbout(Duration.ZERO);
            failures.increment();
            log.atWarn().setCause(e).log("A round of moving mail failed; it begins again");
        }
        return false;
    }

    private void move() {
        var tally = new Tally(environment.meters());
        try (var workers = new Workers(it -> visit(it, tally), this::failed)) {
            Consumer<DirectoryEntry> begin =
                    entry -> {
                        environment.pause().forAbout(Duration.ZERO);
                        environment.watch().requireSound();
                        workers.begin(entry.account());
                    };
            if (DirectorySlice.ALL.stream().allMatch(share.get())) {
                directory.forEach(begin);
            } else {
                DirectorySlice.ALL.stream()
                        .filter(share.get())
                        .forEach(it -> directory.forEach(it, begin));
            }
        }
    }

    /** A bucket that has failed gets time, instead of the next account's parcels. */
    private void visit(AccountId account, Tally tally) {
        try {
            mover.visitIfDue(account, tally);
        } catch (BucketException e) {
            environment.watch().failed(e);
            environment.pause().forAbout(atMostRound(ObjectLimits.CHECK_INTERVAL));
        }
    }

    private void collect() {
        Predicate<DirectorySlice> own = share.get();
        for (int prefix = 0; prefix < ObjectName.PREFIXES; prefix++) {
            environment.pause().forAbout(Duration.ZERO);
            if (own.test(new DirectorySlice(prefix))) {
                collector.collectIfDue(prefix, this::failed);
            }
        }
    }

    private void failed(AccountId account, RuntimeException failure) {
        boolean isStopped =
                failure instanceof CancellationException
                        || (failure instanceof MailException it && it.error() == MailError.CANNOT);
        if (!isStopped) {
            failures.increment();
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Old mail of an account not moved or collected; the next round retries");
        }
    }
}
