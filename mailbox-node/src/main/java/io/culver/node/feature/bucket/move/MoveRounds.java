package io.culver.node.feature.bucket.move;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.ObjectName;
import io.culver.storage.bucket.BucketException;
import io.micrometer.core.instrument.Counter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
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

    private final Counter failures;
    private final Counter rounds;

    public MoveRounds(
            ObjectEnvironment environment,
            Mover mover,
            Collector collector,
            AccountDirectory directory) {
        this.environment = environment;
        this.mover = mover;
        this.collector = collector;
        this.directory = directory;

        failures = environment.meters().counter("culver_objects_failures_total");
        rounds = environment.meters().counter("culver_objects_rounds_total");
    }

    /** Its period is the time after a failure: a pass that succeeds chooses a longer one. */
    public Round moving() {
        return Round.every(
                        atMostRound(ObjectLimits.CHECK_INTERVAL), "old-mail", this::moveAndCollect)
                .firstAfter(atMostRound(ObjectLimits.FIRST_ROUND));
    }

    public Round noting(LargeMail large) {
        return Round.every(
                atMostRound(ObjectLimits.CHECK_INTERVAL), "large-mail", _ -> large.store());
    }

    /** Checks the buckets. Reads of old mail depend on the result. */
    public Round checking(Runnable afterEach) {
        return Round.every(
                        atMostRound(ObjectLimits.CHECK_INTERVAL), "buckets", _ -> check(afterEach))
                .urgent();
    }

    private void check(Runnable afterwards) {
        try {
            environment.watch().check();
        } catch (BucketException e) {
            log.atDebug().setCause(e).log("Buckets not checked; the alarms name the cause");
        } finally {
            afterwards.run();
        }
    }

    private Duration atMostRound(Duration time) {
        return Collections.max(
                List.of(
                        ObjectLimits.LEAST_ROUND,
                        Collections.min(List.of(time, environment.times().round()))));
    }

    private void moveAndCollect(Pass pass) {
        pass.mayTake(environment.times().round());
        Clock clock = Clocks.monotonic(environment.clock());
        Instant begun = clock.instant();
        try {
            environment.watch().requireSound();
            if (mover.isMoving()) {
                move(pass);
            }
            collect(pass);
            rounds.increment();
            Duration taken = Duration.between(begun, clock.instant());
            pass.nextAfter(atMostRound(environment.times().round().minus(taken)));
        } catch (BucketException e) {
            environment.watch().failed(e);
        } catch (RuntimeException e) {
            failures.increment();
            throw e;
        }
    }

    private void move(Pass pass) {
        var tally = new Tally(environment.meters());
        boolean hasAllSlices = DirectorySlice.ALL.stream().allMatch(pass.share().slices());
        try (Workers workers = workers(it -> mover.visitIfDue(it, tally), pass)) {
            Consumer<DirectoryEntry> begin = it -> begin(workers, it, pass);
            if (hasAllSlices) {
                directory.forEach(begin);
            } else {
                pass.forEachOwn(DirectorySlice.ALL, it -> directory.forEach(it, it, begin));
            }
        }
        try (Workers workers = workers(it -> mover.visitDeletedIfDue(it, tally), pass)) {
            Consumer<Deletion> begin = it -> begin(workers, it.entry(), pass);
            if (hasAllSlices) {
                directory.forEachDeletion(begin);
            } else {
                pass.forEachOwn(DirectorySlice.ALL, it -> directory.forEachDeletion(it, it, begin));
            }
        }
    }

    private Workers workers(Consumer<AccountId> visitor, Pass pass) {
        return new Workers(
                ObjectLimits.PARCELS_AT_ONCE, it -> visit(it, visitor, pass), this::failed);
    }

    private void begin(Workers workers, DirectoryEntry entry, Pass pass) {
        pass.giveWay();
        environment.watch().requireSound();
        workers.begin(entry.account());
    }

    /** A bucket that has failed gets time, instead of the next account's parcels. */
    private void visit(AccountId account, Consumer<AccountId> visitor, Pass pass) {
        try {
            visitor.accept(account);
        } catch (BucketException e) {
            environment.watch().failed(e);
            pass.pause(atMostRound(ObjectLimits.CHECK_INTERVAL));
        }
    }

    private void collect(Pass pass) {
        Predicate<DirectorySlice> own = pass.share().slices();
        for (int prefix = 0; prefix < ObjectName.PREFIXES; prefix++) {
            pass.giveWay();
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
