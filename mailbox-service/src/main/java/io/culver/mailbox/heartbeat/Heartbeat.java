package io.culver.mailbox.heartbeat;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.time.ClockHistory;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One row that the mailbox nodes of a store renew. After a gap in it, the store may have gone back
 * in time: nothing tells a snapshot that was rolled back from an outage. A standby's store has its
 * own. Thread-safe.
 */
public final class Heartbeat {
    private static final Logger log = LoggerFactory.getLogger(Heartbeat.class);
    private static final String SECTION = CoreSections.STORE.at().text();
    private static final String NAME = "heartbeat";

    /** Each lost race shows that another node has just renewed the row. */
    private static final int ATTEMPTS = 3;

    /**
     * The last gap.
     *
     * @param age of the store at its end, in seconds; zero if there was no gap
     * @param isAssumed whether only this node knows it, as it cannot renew the row
     */
    public record Gap(long age, boolean isAssumed) {
        public static final Gap NONE = new Gap(0, false);
    }

    /**
     * What this node knows.
     *
     * @param confirmed when it has last renewed the row, or found it renewed
     * @param tried when it has last attempted that
     */
    private record Known(
            Optional<Beat> beat, Gap gap, Instant confirmed, Instant tried, boolean hasFailed) {}

    private final Registry registry;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /** Written under the lock only. */
    private volatile Known known =
            new Known(Optional.empty(), Gap.NONE, Instant.EPOCH, Instant.EPOCH, true);

    private volatile boolean isDoubted;

    private volatile Runnable listener = () -> {};

    /** Reads nothing yet. */
    public Heartbeat(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /**
     * Seconds for a step of a clock that may be wrong: few, but never the same for two steps that
     * differ by minutes or days.
     */
    public static long bounded(long seconds) {
        long trusted = HeartbeatLimits.TRUSTED_SECONDS;
        return seconds >= 0 && seconds < trusted
                ? seconds
                : trusted + Math.floorMod(seconds, trusted);
    }

    /**
     * The last gap before now. Reads the store only if the round is late, as in a machine that was
     * resumed, or has just begun to fail. Never fails: one row must not stop all commits.
     */
    public Gap gap() {
        Known last = known;
        boolean isCurrent =
                isWithin(HeartbeatLimits.PERIOD.multipliedBy(3), last.tried(), clock.instant())
                        && !isDoubted
                        && (!last.hasFailed() || last.gap().isAssumed());
        return isCurrent ? last.gap() : reread(last);
    }

    /** The same after a reading of the row, for a gap that another node may have just recorded. */
    public Gap reread() {
        Known last = known;
        return last.gap().isAssumed() ? gap() : reread(last);
    }

    private Gap reread(Known before) {
        lock.lock();
        try {
            if (known.equals(before)) { // callers that have waited share one attempt
                renew();
            }
        } catch (MailException _) {
            // The round reports it.
        } finally {
            lock.unlock();
        }
        return known.gap();
    }

    /** Makes the next {@link #gap} read the row, as another node may have inherited a gap. */
    public void doubt() {
        isDoubted = true;
    }

    /**
     * Takes over the last gap of the store whose accounts this one is about to serve: some may have
     * yet to skip. Fails if the store does.
     */
    public void inherit(long gap) {
        if (gap > 0) {
            renew(it -> it.inheriting(gap), UnaryOperator.identity());
        }
    }

    /** Sets what runs when this node finds a new gap in the row, before any caller gets it. */
    public void afterGap(Runnable work) {
        listener = work;
    }

    /**
     * Lets the heartbeat of a restored store that no node uses begin anew, without a gap: all
     * accounts get new numbers anyway.
     */
    public static void forget(Registry registry) {
        Optional<Registry.Row> row = registry.find(SECTION, NAME);
        if (row.isPresent()) {
            Octets value = StoredClocks.addTo(Beat.FORGOTTEN.encode(), StoredClocks.in(row.get()));
            var _ = registry.replace(row.get(), value);
        }
    }

    /**
     * Whether a gap has ended within this time, or no node has recorded the end of one yet. Reads
     * the row, and fails if the store does.
     */
    public boolean hadGapWithin(Duration time) {
        Optional<Beat> stored =
                registry.find(SECTION, NAME)
                        .flatMap(it -> Beat.decode(it.value()))
                        .filter(it -> !it.equals(Beat.FORGOTTEN));
        if (stored.isEmpty()) {
            return false;
        }
        Beat beat = stored.get();
        return beat.until(clock.instant()).abs().compareTo(HeartbeatLimits.GAP) > 0
                || (beat.gap() != 0 && beat.age() - beat.gap() < time.toSeconds());
    }

    /** Renews the row, unless another node has just done so. Fails if the store does. */
    public void renew() {
        renew(UnaryOperator.identity(), UnaryOperator.identity());
    }

    private void renew(UnaryOperator<Beat> ofBeat, UnaryOperator<ClockHistory> ofClocks) {
        lock.lock();
        try {
            Beat beat = renewed(ofBeat, ofClocks);
            if (known.beat().filter(it -> it.gap() != beat.gap()).isPresent()) {
                listener.run();
            }
            Instant now = clock.instant();
            known = new Known(Optional.of(beat), new Gap(beat.gap(), false), now, now, false);
        } catch (MailException failure) {
            known = afterFailure(known, clock.instant());
            throw failure;
        } finally {
            isDoubted = false;
            lock.unlock();
        }
    }

    /** A heartbeat that cannot be renewed is a gap like another. */
    private static Known afterFailure(Known last, Instant now) {
        boolean isCovered =
                isWithin(
                        HeartbeatLimits.GAP,
                        last.gap().isAssumed() ? last.tried() : last.confirmed(),
                        now);
        Gap gap = isCovered ? last.gap() : new Gap(afterGap(last.beat(), now).gap(), true);
        return new Known(last.beat(), gap, last.confirmed(), now, true);
    }

    private static Beat afterGap(Optional<Beat> last, Instant now) {
        return last.orElseGet(() -> Beat.first(now)).afterGap(now);
    }

    private Beat renewed(UnaryOperator<Beat> ofBeat, UnaryOperator<ClockHistory> ofClocks) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Registry.Row> row = registry.find(SECTION, NAME);
            Optional<Beat> stored = row.flatMap(it -> Beat.decode(it.value()));
            Beat next = ofBeat.apply(after(stored, row.isPresent(), attempt > 0));
            Optional<ClockHistory> before = row.flatMap(StoredClocks::in);
            Optional<ClockHistory> seen = resume(before);
            Optional<ClockHistory> clocks = seen.map(ofClocks);
            boolean hasClocks =
                    clocks.equals(seen)
                            && seen.stream()
                                    .allMatch(
                                            it -> before.filter(old -> old.covers(it)).isPresent());
            if (stored.equals(Optional.of(next)) && hasClocks) {
                return next;
            }
            Octets value = StoredClocks.addTo(next.encode(), clocks.or(() -> before));
            if (Registry.put(registry, row, new Registry.Row(SECTION, NAME, value))) {
                stored.filter(it -> it.gap() != next.gap()).ifPresent(Heartbeat::reportGap);
                return next;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "The store's heartbeat changes too fast");
    }

    private Optional<ClockHistory> resume(Optional<ClockHistory> stored) {
        return Clocks.running(clock).map(it -> it.resume(stored));
    }

    /** Gives the steady clock its history, and writes nothing. Never fails. */
    public void readClocks() {
        try {
            Clocks.running(clock)
                    .ifPresent(it ->
                            it.resume(registry.find(SECTION, NAME).flatMap(StoredClocks::in)));
        } catch (MailException _) {
            // The round reports it. Nothing is purged meanwhile.
        }
    }

    /** Lets the steady clock of all nodes count outages and jumps up to this node's time. */
    public void catchUp() {
        renew(UnaryOperator.identity(), ClockHistory::caughtUp);
        renew(); // the steady clock takes over what is stored
    }

    /** The value that the row should have now. */
    private Beat after(Optional<Beat> stored, boolean hasRow, boolean isJustRenewed) {
        Instant now = clock.instant();
        Optional<Beat> seen = known.beat();
        if (stored.isEmpty()) {
            return hasRow || seen.isPresent() ? afterGap(seen, now) : Beat.first(now);
        }
        Beat beat = stored.get();
        if (seen.filter(it -> it.count() > beat.count()).isPresent()) {
            return afterGap(seen, now); // the store has gone back under this node
        }
        if (beat.equals(Beat.FORGOTTEN)) {
            return Beat.first(now);
        }
        if (isJustRenewed) {
            return beat;
        }
        // A node that has kept reading knows that another one's clock merely differs from its own.
        Duration silence = beat.until(now).abs();
        if (silence.compareTo(HeartbeatLimits.GAP) > 0
                && (seen.isEmpty() || !isWithin(HeartbeatLimits.GAP, known.confirmed(), now))) {
            return beat.afterGap(now);
        }
        return silence.compareTo(HeartbeatLimits.PERIOD) < 0 ? beat : beat.next(now);
    }

    private static void reportGap(Beat last) {
        log.atInfo()
                .addKeyValue("since", Instant.ofEpochSecond(last.time()))
                .log("The store's heartbeat has a gap; each account skips UIDs at its next change");
    }

    private static boolean isWithin(Duration limit, Instant one, Instant other) {
        return Duration.between(one, other).abs().compareTo(limit) <= 0;
    }
}
