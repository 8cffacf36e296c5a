package io.culver.node.feature.backup;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Store;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.recipient.WaitingPeriod;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.storage.LostChanges;
import io.culver.storage.UnusableStoreException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a store that is a backup, or has lost changes: what it has given since is unknown, so
 * every account begins a new life. To be run before the core is created.
 */
public record StoreStart(Store store, Executor threads, Clock clock, RandomGenerator random) {
    private static final Logger log = LoggerFactory.getLogger(StoreStart.class);

    /**
     * Returns nothing if no account waits for its new life.
     *
     * @throws UnusableStoreException if a store with lost changes fails; the next start begins
     *     again
     */
    public Optional<Renewals> run() {
        new HomeMove(store, store.accounts().registry(), clock, random).prepare();
        var marks = new RestoreMarks(store.accounts().registry());
        if (store.lostChanges().exist()) {
            try {
                begin(marks, store.lostChanges());
            } catch (MailException e) {
                throw new UnusableStoreException(
                        "the store has lost changes, and mailboxes cannot get a new UIDVALIDITY: "
                                + e.getMessage(),
                        e);
            }
        }
        Optional<RestoreMarks.Restore> left = unfinished(marks);
        left.filter(it -> it.formerHome().isEmpty())
                .ifPresent(_ ->
                        log.atWarn()
                                .log(
                                        "Changes are lost; each account gets a new UIDVALIDITY at its first use"));
        return left.map(it -> renewals(marks, it));
    }

    /** A damaged file of the embedded store must not keep all mail from being served. */
    private static Optional<RestoreMarks.Restore> unfinished(RestoreMarks marks) {
        try {
            return marks.restore();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            log.atWarn()
                    .setCause(failure)
                    .log(
                            "Record of restores is unreadable; if the store was just restored, run culver account resync --all");
            return Optional.empty();
        }
    }

    private void begin(RestoreMarks marks, LostChanges lost) {
        if (lost.isBackup()) {
            StoreCopy.of(store, clock).mark();
            new RestoredLabels(store, clock.instant()).markAsCopy();
        } else {
            StoreCopy.of(store, clock).pauseSweeping();
        }
        Heartbeat.forget(store.accounts().registry());
        new LostEvents(store.accounts().registry(), clock).record();
        new WaitingPeriod(store.accounts().registry(), clock).begin();
        RestoreMarks.Restore restore = marks.begin(clock.instant(), random);
        AccountDirectory directory = store.accounts().directory();
        // After a recovery, only a pass can tell the operator since when mail is lost.
        if (!lost.isBackup()
                || directory
                        .page(Optional.empty(), LifeLimits.RENEWED_AT_START + 1)
                        .next()
                        .isEmpty()) {
            List<Instant> kept = new ArrayList<>();
            renewals(marks, restore)
                    .renewAll(
                            directory,
                            threads,
                            LifeLimits.ACCOUNTS_AT_ONCE,
                            (_, it) -> kept.add(it.lastKept().orElse(Instant.EPOCH)));
            log.atWarn()
                    .addKeyValue("accounts", kept.size())
                    .addKeyValue(
                            "after",
                            kept.stream().max(Comparator.naturalOrder()).orElse(Instant.EPOCH))
                    .log("Changes are lost; all mailboxes have a new UIDVALIDITY");
        }
        lost.forget();
    }

    private Renewals renewals(RestoreMarks marks, RestoreMarks.Restore restore) {
        return new Renewals(
                store,
                marks,
                restore,
                store.accountLog().loadedRows(),
                Renewals.owners(store, threads, clock, random),
                LifeLimits.ACCOUNTS_AT_ONCE);
    }
}
