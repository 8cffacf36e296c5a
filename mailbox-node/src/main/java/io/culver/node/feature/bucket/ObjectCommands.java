package io.culver.node.feature.bucket;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.node.feature.bucket.domain.Installation;
import io.culver.node.feature.bucket.domain.Installation.Direction;
import io.culver.node.feature.bucket.move.CommandRetries;
import io.culver.node.feature.bucket.move.LocationCounts;
import io.culver.node.feature.bucket.move.Mover;
import io.culver.node.feature.bucket.move.MoverPorts;
import io.culver.node.feature.bucket.move.Returner;
import io.culver.node.feature.bucket.move.SharedVisits;
import io.culver.node.feature.bucket.move.Tally;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.runtime.Parallel;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * What operators can do with object storage. Methods fail with {@code UNAVAILABLE} and the cause if
 * a bucket cannot be used.
 */
public final class ObjectCommands {
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(2);

    /** Attempts to reach the buckets before a command gives up. */
    private static final int CHECKS = 3;

    private final ObjectEnvironment environment;
    private final MoverPorts ports;
    private final SharedVisits moves;
    private final SharedVisits returns;
    private final Returner returner;
    private final AccountDirectory directory;

    ObjectCommands(
            ObjectEnvironment environment,
            MoverPorts ports,
            Mover mover,
            Returner returner,
            AccountDirectory directory,
            NodeJobs jobs) {
        this.environment = environment;
        this.ports = ports;
        moves = new SharedVisits("move-objects", jobs, environment.meters(), mover::visitNow);
        returns =
                new SharedVisits(
                        "return-objects",
                        jobs,
                        environment.meters(),
                        (account, _, tally) -> returner.visit(account, tally));
        this.returner = returner;
        this.directory = directory;
    }

    /**
     * Moves all mail that is old enough now, and waits until no step is left. Resumes moving after
     * a return.
     *
     * @param accounts none for all
     * @param progress called every few seconds; ends the work by throwing
     */
    public Tally move(List<AccountId> accounts, Consumer<Tally> progress) {
        Instant begun = environment.now();
        return run(
                progress,
                tally -> {
                    check(environment.watch()::checkWriting);
                    requireSearch(accounts);
                    Installation now = resumeMovingIf(Direction.RETURNED);
                    if (now.direction() == Direction.RETURNING) {
                        throw new MailException(
                                MailError.CANNOT,
                                "a return has not ended: run 'culver objects return' again, or give it up by 'culver objects adopt'");
                    }
                    new CommandRetries(environment, tally).run(each(accounts), moves, begun);
                    if (accounts.isEmpty() && tally.count(Tally.Kind.FREED) > 0) {
                        environment.store().disk().freeing().run();
                    }
                });
    }

    /** Otherwise each account would find out for itself, in each of several passes. */
    private void requireSearch(List<AccountId> accounts) {
        if (keepsRows().isEmpty()) {
            List<AccountId> some =
                    accounts.isEmpty() ? AccountSample.of(directory).accounts() : accounts;
            some.stream().findFirst().ifPresent(ports::requireSearch);
        }
    }

    /**
     * Brings all mail back into the store, and stops moving on all nodes. Unless mail was skipped,
     * the store then needs no bucket.
     */
    public Tally bringBack(Consumer<Tally> progress) {
        return run(
                progress,
                tally -> {
                    int number = returner.begin();
                    try {
                        new CommandRetries(environment, tally)
                                .run(
                                        environment.records()::forEachAccount,
                                        returns,
                                        environment.now());
                    } catch (MailException e) {
                        throw unfinishedReturn(e);
                    }
                    if (tally.count(Tally.Kind.SKIPPED) == 0) {
                        returner.end(number);
                    }
                });
    }

    private MailException unfinishedReturn(MailException failure) {
        Optional<BucketException> trouble = environment.watch().trouble();
        return new MailException(
                trouble.isPresent() ? MailError.UNAVAILABLE : failure.error(),
                failure.reason(),
                trouble.map(Throwable::getMessage).orElse(failure.getMessage())
                        + "; nothing moves until you repeat the return, or give it up by 'culver objects adopt'");
    }

    /**
     * Takes over buckets that are empty or that another copy of this store has used, and gives up a
     * return that has not ended.
     */
    public void adopt() {
        run(
                _ -> {},
                _ -> {
                    check(environment.watch()::adopt);
                    var _ = resumeMovingIf(Direction.RETURNING);
                });
    }

    /** Leaves any other direction as it is. Returns the installation as it is afterwards. */
    private Installation resumeMovingIf(Direction expected) {
        return environment
                .records()
                .changeInstallation(stored ->
                        stored.direction() == expected
                                ? stored.withDirection(Direction.TO_BUCKETS)
                                : stored);
    }

    private static void check(Runnable check) {
        for (int attempt = 1; ; attempt++) {
            try {
                check.run();
                return;
            } catch (BucketException e) {
                if (attempt == CHECKS) {
                    throw e;
                }
            }
        }
    }

    private Consumer<Consumer<AccountId>> each(List<AccountId> accounts) {
        return accounts.isEmpty()
                ? visitor -> directory.forEach(it -> visitor.accept(it.account()))
                : accounts::forEach;
    }

    /**
     * Runs work on another thread, so that this one can report, and notices a caller that is gone.
     */
    @CanIgnoreReturnValue
    private Tally run(Consumer<Tally> progress, Consumer<Tally> work) {
        var tally = new Tally(environment.meters());
        Future<Tally> task =
                Parallel.begin(
                        environment.threads(), Executors.callable(() -> work.accept(tally), tally));
        try {
            while (!Parallel.endsWithin(task, BETWEEN_REPORTS)) {
                progress.accept(tally);
            }
        } finally {
            task.cancel(true);
        }
        try {
            return Parallel.await(task);
        } catch (BucketException failure) {
            throw new MailException(MailError.UNAVAILABLE, String.valueOf(failure.getMessage()));
        } catch (CancellationException _) {
            throw new MailException(MailError.UNAVAILABLE, "The node is stopping");
        }
    }

    /**
     * The state of object storage.
     *
     * @param trouble why moving is paused
     * @param keepsRows why rows are not deleted
     * @param accounts all that were asked for; the counts may be of fewer
     */
    public record State(
            List<String> buckets,
            Optional<String> trouble,
            Direction direction,
            Optional<String> keepsRows,
            long accounts,
            LocationCounts locationCounts,
            List<String> warnings) {}

    /**
     * Checks the buckets, and counts the mail of the first {@link ObjectLimits#STATUS_ACCOUNTS}
     * accounts.
     *
     * @param accounts none for all
     */
    public State status(List<AccountId> accounts) {
        try {
            environment.watch().check();
        } catch (BucketException _) {
            // It is reported below.
        }
        var locationCounts = new LocationCounts(environment.records());
        AccountSample sample =
                accounts.isEmpty()
                        ? AccountSample.of(directory)
                        : new AccountSample(accounts, accounts.size());
        List<String> warnings = new ArrayList<>();
        for (AccountId it : sample.accounts()) {
            if (!Cause.MISSING_KEY.passes(() -> count(it, locationCounts))) {
                warnings.add("account " + it + " is not counted, as its data key is missing");
            }
        }
        warnings.addAll(warnings(sample));
        return new State(
                buckets(),
                trouble(),
                environment
                        .records()
                        .installation()
                        .map(Installation::direction)
                        .orElse(Direction.TO_BUCKETS),
                keepsRows(),
                sample.total(),
                locationCounts,
                warnings);
    }

    private List<String> warnings(AccountSample sample) {
        List<String> all = new ArrayList<>(environment.watch().warnings());
        if (sample.accounts().stream().anyMatch(it -> needsOlderKey(it, false))) {
            all.add(
                    "old mail needs an older key of culver.objects.keys; 'culver objects status --keys' counts its accounts");
        }
        if (trouble().isEmpty()) {
            environment.buckets().forEach(it -> sharing(it).ifPresent(all::add));
        }
        return all;
    }

    private Optional<String> sharing(Bucket bucket) {
        try {
            return environment
                    .watch()
                    .sharedUntil(bucket)
                    .map(it ->
                            "bucket %s keeps unused objects until %s, as another copy of this store may need them"
                                    .formatted(bucket.name(), it.truncatedTo(ChronoUnit.MINUTES)));
        } catch (BucketException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    /** Reads all accounts, also the deleted and held ones: a sample could miss the last. */
    public long countUnderOlderKeys() {
        var count = new AtomicLong();
        Consumer<DirectoryEntry> check =
                it -> count.addAndGet(needsOlderKey(it.account(), true) ? 1 : 0);
        directory.forEach(check);
        directory.forEachDeletion(it -> check.accept(it.entry()));
        return count.get();
    }

    /** The names of the buckets. */
    public List<String> buckets() {
        return environment.buckets().stream().map(Bucket::name).toList();
    }

    /** Why moving is paused, by the last check. Calls no bucket. */
    public Optional<String> trouble() {
        return environment.watch().trouble().map(Throwable::getMessage);
    }

    /** The names of the buckets that have been slow lately. Calls none. */
    public List<String> slow() {
        return environment.watch().slow();
    }

    /** Why rows are not deleted; empty if they are. */
    public Optional<String> keepsRows() {
        return environment.config().keepsRows();
    }

    private void count(AccountId account, LocationCounts locationCounts) {
        try {
            locationCounts.add(account, ports.contentAges(account));
        } catch (MailException e) {
            if (e.error() != MailError.NO_SUCH_ACCOUNT) {
                throw e.withText("account " + account.value() + ": " + e.getMessage());
            }
        }
    }

    /**
     * @param ifUnknown the answer while the account's data key is missing
     */
    private boolean needsOlderKey(AccountId account, boolean ifUnknown) {
        return Cause.MISSING_KEY.otherwise(
                () -> environment.keys().needsOlderKey(account), ifUnknown);
    }
}
