package io.culver.mailbox.peer;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Store;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a store that was restored from a backup. The original may still run, so a marked
 * store calls no receiver and no spam filter, runs no task that waited in it, and sweeps nothing.
 * It may have access that was revoked since, so it is closed to users and MTAs. Thread-safe.
 */
public final class StoreCopy {
    /** For operators. */
    public static final String CONSEQUENCE =
            "logins and deliveries (but for a rehearsal), sweeping, receivers, spam filter and earlier tasks wait until 'culver cluster adopt' or 'culver account resync --all' declares it the original";

    /** How soon a node notices that another one has removed the mark. */
    static final Duration BETWEEN_READS = Duration.ofSeconds(1);

    private static final String SECTION = CoreSections.STORE.at().text();
    private static final String NAME = "copy";

    private record Known(Optional<Instant> since, Instant time) {}

    private final Registry registry;
    private final Clock clock;
    private final SweepingPause pause;

    /** Null before the first read. */
    private volatile @Nullable Known known;

    private volatile boolean isKnownOpen;

    private volatile BooleanSupplier isStandby = () -> false;

    public StoreCopy(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
        pause = new SweepingPause(registry, clock);
    }

    /** Marks a store that no node uses yet. */
    public void mark() {
        Instant now = clock.instant();
        new RestoreRecord(now, true, soundLastLoss()).writeTo(registry);
        unmark();
        registry.add(new Registry.Row(SECTION, NAME, Octets.ofAscii(now.toString())));
        known = null;
        isKnownOpen = false;
    }

    private Instant soundLastLoss() {
        try {
            return lastLoss().orElse(Instant.EPOCH);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Instant.EPOCH;
        }
    }

    /** Whether users and MTAs must wait. An open store never closes, so it is read only once. */
    public boolean isClosed() {
        if (!isKnownOpen) {
            isKnownOpen = !readClosed();
        }
        return !isKnownOpen;
    }

    private boolean readClosed() {
        try {
            return ofThisCopy().filter(RestoreRecord::isClosed).isPresent();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            // A damaged file must not keep an original from serving, and a copy can be adopted.
            return known != null && since().isPresent();
        }
    }

    private Optional<RestoreRecord> ofThisCopy() {
        return registry.find(SECTION, NAME)
                .map(StoreCopy::time)
                .flatMap(
                        since -> RestoreRecord.in(registry).filter(it -> it.since().equals(since)));
    }

    /** Lets a copy serve users and MTAs. It stays a copy. */
    public void openForRehearsal() {
        ofThisCopy()
                .ifPresent(it ->
                        new RestoreRecord(it.since(), false, it.lossBefore()).writeTo(registry));
    }

    /** Whether this is a closed copy or a rehearsal, whose changes count for nothing. */
    public boolean hasNeverServed() {
        return ofThisCopy().isPresent();
    }

    /** The {@link #lastLoss} that the store had in the backup from which it was last restored. */
    public Instant lossBeforeRestore() {
        return RestoreRecord.in(registry)
                .map(RestoreRecord::lossBefore)
                .orElseGet(this::soundLastLoss);
    }

    /**
     * Removes the mark, if there is one. Sweeping waits for a week from now, as the store has lost
     * changes.
     */
    public void declareOriginal() {
        pauseSweeping();
        unmark();
    }

    /** Lets sweeping wait for a week from now. */
    public void pauseSweeping() {
        pause.begin();
    }

    /** When that week ends, while it lasts. */
    public Optional<Instant> sweepsFrom() {
        return pause.end();
    }

    /**
     * Whether the store may lack legal holds that were placed after its backup. True in any doubt.
     */
    public boolean mayLackHolds() {
        try {
            return since().isPresent() || pause.end().isPresent();
        } catch (MailException _) {
            return true;
        }
    }

    /** A text that changes with each restore, adoption and recovery with loss. */
    public String era() {
        return registry.find(SECTION, NAME)
                .map(it -> "copy " + time(it))
                .or(() -> pause.lastEnd().map(Instant::toString))
                .orElse("first");
    }

    private void unmark() {
        registry.find(SECTION, NAME).ifPresent(registry::delete);
        known = null;
    }

    /** When the store was marked. An original never becomes a copy, so it is read only once. */
    public Optional<Instant> since() {
        Known last = known;
        if (last == null
                || (last.since().isPresent()
                        && Duration.between(last.time(), clock.instant())
                                        .abs()
                                        .compareTo(BETWEEN_READS)
                                >= 0)) {
            last = new Known(registry.find(SECTION, NAME).map(StoreCopy::time), clock.instant());
            pause.forget(); // it begins before the mark goes
            known = last;
        }
        return last.since();
    }

    /** Adds or replaces a row. If the write loses, another node has just done the same. */
    static void put(Registry registry, String name, String text) {
        var row = new Registry.Row(CoreSections.STORE.at().text(), name, Octets.ofAscii(text));
        Registry.put(registry, registry.find(row.section(), name), row);
    }

    static Instant time(Registry.Row row) {
        return time(row.value().ascii());
    }

    static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException _) {
            throw damaged();
        }
    }

    static MailException damaged() {
        return new MailException(MailError.CORRUPTION, "The record of a restore is damaged");
    }

    /** Lets the store count as a copy while its site is not the primary. */
    public void holdWhile(BooleanSupplier condition) {
        isStandby = condition;
    }

    /** Whether another site has the original. */
    public boolean isHeld() {
        return isStandby.getAsBoolean();
    }

    /** Returns once the store is known to be the original. Ends early if the wait throws. */
    public void awaitOriginal(Consumer<Duration> wait) {
        while (mayBeCopy()) {
            wait.accept(BETWEEN_READS);
        }
    }

    private boolean mayBeCopy() {
        try {
            return isHeld() || since().isPresent();
        } catch (MailException _) {
            return true;
        }
    }

    public static StoreCopy of(Store store, Clock clock) {
        return new StoreCopy(store.accounts().registry(), clock);
    }

    /** When the store was last declared the original, or was recovered with a loss. */
    public Optional<Instant> lastLoss() {
        return pause.lastEnd().map(it -> it.minus(BackupLimits.SWEEPING_PAUSE));
    }
}
