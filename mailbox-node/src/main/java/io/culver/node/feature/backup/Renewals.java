package io.culver.node.feature.backup;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.model.QuotaLimits;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
import io.culver.runtime.memory.HeapShare;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins a new life of each account of a restored store, once, whichever nodes attempt it at the
 * same time. Thread-safe. ADR 0071
 */
public final class Renewals {
    private static final Logger log = LoggerFactory.getLogger(Renewals.class);
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /**
     * What one call has found or done.
     *
     * @param lastKept the time of the last change before the life that it has begun
     */
    record Outcome(boolean isCut, Optional<Instant> lastKept, Optional<String> damage) {
        boolean awaitsKey() {
            return damage.equals(Optional.of(WITHOUT_KEY));
        }

        static Outcome unchanged(Optional<String> damage) {
            return new Outcome(false, Optional.empty(), damage);
        }
    }

    private final Store store;
    private final RestoreMarks marks;
    private final RestoreMarks.Restore restore;
    private final Optional<LoadedRows> rows;
    private final Optional<AccountRepair> repair;
    private final AccountOwners owners;

    /** Each renewal has its account on the heap. */
    private final Semaphore room;

    private volatile boolean isOver;

    /** What a pass reports of an account that is renewed once its key is back. */
    static final String WITHOUT_KEY =
            "its data key is missing: run 'culver encryption recover-key'";

    /**
     * @param store whose log renews nothing
     * @param owners as of {@link #owners}
     */
    Renewals(
            Store store,
            RestoreMarks marks,
            RestoreMarks.Restore restore,
            Optional<LoadedRows> rows,
            AccountOwners owners,
            int atOnce) {
        this.store = store;
        this.marks = marks;
        this.restore = restore;
        this.owners = owners;
        this.rows = rows;
        // After a move, the repair's deletions would reach rows that the former datacenter has
        // whole.
        repair =
                rows.filter(_ -> restore.formerHome().isEmpty())
                        .map(it -> new AccountRepair(store, it, restore.begun()));
        room = new Semaphore(atOnce, true);
    }

    /** With a retention that never ends: the service that gets the account decides about that. */
    public static AccountOwners owners(
            Store store, Executor threads, Clock clock, RandomGenerator random) {
        DeletionGuard guard = DeletionGuard.of(store);
        guard.pauseWhile(() -> true); // an account may have a retention of its own
        var environment =
                new OwnerEnvironment(
                        store.accountLog(),
                        store.snapshots(),
                        store.retentions(),
                        guard,
                        new DeleteContents(store.messages(), store.blobs()),
                        clock,
                        random,
                        Waits::pause,
                        threads,
                        new OwnerMetrics(
                                new SimpleMeterRegistry(),
                                OpenTelemetry.noop().getTracer("culver")),
                        FOR_EVER,
                        LogBounds.STANDARD,
                        QuotaLimits.NONE);
        return new AccountOwners(environment, HeapShare.ACCOUNTS.size());
    }

    /** The store, in which each account is renewed before its log is first used. */
    public Store guarded() {
        return store.withLog(new RenewingLog(store.accountLog(), this));
    }

    /** Whether all accounts are renewed, as far as this node knows. */
    boolean isOver() {
        return isOver;
    }

    /** The same, by a read. */
    boolean checkOver() {
        if (!isOver && marks.restore().isEmpty()) {
            isOver = true;
        }
        return isOver;
    }

    /** To be called after a pass over all accounts. */
    void end() {
        marks.end();
        isOver = true;
    }

    /** Records that a log which is about to be created is not of the backup. */
    void exempt(AccountId account) {
        marks.put(account, new RestoreMarks.Mark(restore.id(), -1, Optional.empty()));
    }

    /** A log that the former datacenter has handed over lacks nothing, and needs no new life. */
    private void exemptIfWhole(AccountId account, String formerHome) {
        if (marks.find(account, restore).isEmpty()
                && rows.orElseThrow().fetchLog(account, formerHome)
                && store.accountLog().head(account).isPresent()) {
            var _ = marks.addIfAbsent(account, restore, -1);
        }
    }

    Outcome renew(AccountId account) {
        restore.formerHome().ifPresent(it -> exemptIfWhole(account, it));
        for (int attempt = 0; attempt < LifeLimits.ATTEMPTS; attempt++) {
            Optional<Head> head = store.accountLog().head(account);
            if (head.isEmpty()) {
                return Outcome.unchanged(Optional.of("The account has no log"));
            }
            Optional<RestoreMarks.Mark> found = marks.find(account, restore);
            if (found.isEmpty() && checkOver()) {
                return Outcome.unchanged(Optional.empty()); // it was added after the end
            }
            RestoreMarks.Mark mark =
                    found.orElseGet(
                            () -> marks.addIfAbsent(account, restore, head.get().seq().value()));
            Optional<Outcome> outcome =
                    mark.awaitsRenewal(head.get())
                            ? tryToRenew(account, head.get(), mark)
                            : Optional.of(Outcome.unchanged(mark.damage()));
            if (outcome.isPresent()) {
                return outcome.get();
            }
        }
        throw new MailException(
                MailError.UNAVAILABLE, "The account is being renewed after a restore");
    }

    /** Absent if another node has changed the log meanwhile. */
    private Optional<Outcome> tryToRenew(AccountId account, Head head, RestoreMarks.Mark mark) {
        room.acquireUninterruptibly();
        try {
            Optional<Boolean> isCut =
                    repair.isPresent() ? repair.get().repair(account, head) : Optional.of(false);
            return isCut.flatMap(_ -> store.accountLog().head(account))
                    .filter(mark::awaitsRenewal)
                    .flatMap(it -> beginLife(account, it))
                    .map(it ->
                            new Outcome(
                                    isCut.orElseThrow(), it.window().lastTime(), Optional.empty()));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return store.accountLog()
                    .head(account)
                    .filter(head::isStill)
                    .map(_ -> leave(account, mark, String.valueOf(failure.getMessage())));
        } finally {
            room.release();
        }
    }

    private Optional<AccountState> beginLife(AccountId account, Head head) {
        var uidls = new AccountUidls(store.uidls(), owners);
        // The history must not show the session that happened to come first.
        return CallOrigin.during(
                Origin.UNKNOWN,
                () ->
                        owners.wholeState(account)
                                .beginLife(
                                        head,
                                        Optional.empty(),
                                        it -> uidls.keepAcrossRenewal(account, it)));
    }

    private Outcome leave(AccountId account, RestoreMarks.Mark mark, String damage) {
        marks.put(
                account, new RestoreMarks.Mark(mark.restore(), mark.loaded(), Optional.of(damage)));
        log.atWarn()
                .addKeyValue("account", account)
                .addKeyValue("reason", damage)
                .log("Account accepts no changes; run culver account resync once it does");
        return Outcome.unchanged(Optional.of(damage));
    }

    /**
     * Renews all accounts, also deleted ones: the former life may have undeleted them. One that is
     * deleted or undeleted meanwhile is renewed by that. The restore does not end while an account
     * waits for its key.
     *
     * @param out gets those that have a name, on the calling thread
     */
    void renewAll(
            AccountDirectory directory,
            Executor threads,
            int atOnce,
            BiConsumer<LoginName, Outcome> out) {
        var waits = new AtomicBoolean();
        BiConsumer<LoginName, Outcome> note = (_, it) -> waits.compareAndSet(false, it.awaitsKey());
        inGroups(
                visitor -> directory.forEachDeletion(it -> visitor.accept(it.entry())),
                threads,
                atOnce,
                note);
        inGroups(directory::forEach, threads, atOnce, note.andThen(out));
        if (!waits.get()) {
            end();
        }
    }

    private void inGroups(
            Consumer<Consumer<DirectoryEntry>> all,
            Executor threads,
            int atOnce,
            BiConsumer<LoginName, Outcome> out) {
        List<DirectoryEntry> group = new ArrayList<>();
        Runnable finish =
                () -> {
                    Parallel.map(
                                    threads,
                                    group,
                                    it ->
                                            Map.entry(
                                                    it.login(),
                                                    renewUnlessUnreadable(it.account())))
                            .forEach(it -> out.accept(it.getKey(), it.getValue()));
                    group.clear();
                };
        all.accept(entry -> {
            group.add(entry);
            if (group.size() == atOnce) {
                finish.run();
            }
        });
        finish.run();
    }

    /** A damaged head or mark, or a missing key, must not keep a pass from the other accounts. */
    Outcome renewUnlessUnreadable(AccountId account) {
        try {
            return renew(account);
        } catch (MailException failure) {
            if (failure.has(Cause.MISSING_KEY)) {
                log.atWarn()
                        .addKeyValue("account", account)
                        .log("Account of the restored store stays closed until its key is back");
                return Outcome.unchanged(Optional.of(WITHOUT_KEY));
            }
            failure.rethrowUnless(MailError.CORRUPTION);
            return leave(
                    account,
                    new RestoreMarks.Mark(restore.id(), 0, Optional.empty()),
                    String.valueOf(failure.getMessage()));
        }
    }
}
