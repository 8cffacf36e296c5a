package io.culver.accounts.intent;

import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.Intent;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.culver.runtime.WritePermit;
import io.culver.storage.StoreLayout;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The right of one attempt to work on an account. It must {@link #end} or be {@linkplain #abandon
 * abandoned}. Thread-safe.
 *
 * <p>Its writes are refused half a minute before another attempt can take over.
 */
public final class Claim {
    private static final Logger log = LoggerFactory.getLogger(Claim.class);

    private final IntentRows rows;
    private final StoreLayout.Kind store;
    private final Clock clock;
    private final Lock turn = new ReentrantLock();
    private volatile Intent intent;
    private volatile Instant renewed;
    private volatile State state = State.HELD;

    enum State {
        HELD,

        /** Its attempt has stopped, and the row may still be stored. */
        ABANDONED,

        /** The row is deleted, or another attempt has it. */
        OVER
    }

    /** The caller stores {@link #intent}. */
    Claim(Intent wanted, UUID attempt, IntentRows rows, StoreLayout.Kind store, Clock clock) {
        this.rows = rows;
        this.store = store;
        this.clock = clock;
        renewed = Clocks.neverBack(clock).instant();
        intent = wanted.claimedBy(attempt, clock.instant().plus(IntentLimits.ABANDONED));
    }

    public Intent intent() {
        return intent;
    }

    State state() {
        return state;
    }

    /** Does work whose writes fail with {@code UNAVAILABLE} once the claim is over. */
    public void run(Runnable work) {
        renewIfDue();
        WritePermit.allOf(List.of(WritePermit.current(), new WritePermit(this::require, () -> {})))
                .run(work);
    }

    private void require() {
        if (state != State.HELD || isOlderThan(IntentLimits.CLAIM)) {
            throw new MailException(
                    MailError.UNAVAILABLE, "The operation was interrupted for too long: try again");
        }
    }

    /** An embedded store has one process, so nobody takes over from an attempt that still runs. */
    private boolean isOlderThan(Duration age) {
        return store != StoreLayout.Kind.EMBEDDED
                && !Clocks.neverBack(clock).instant().isBefore(renewed.plus(age));
    }

    /** Also revives a claim that has run out, unless another attempt has taken over. */
    public void renewIfDue() {
        if (isOlderThan(IntentLimits.RENEWAL)) {
            change(this::renew);
        }
    }

    private void renew(IntentRows.Stored own) {
        Instant now = Clocks.neverBack(clock).instant();
        if (state == State.HELD && freeFrom(own, clock.instant().plus(IntentLimits.ABANDONED))) {
            renewed = now;
        }
    }

    private boolean freeFrom(IntentRows.Stored own, Instant time) {
        return rows.swap(Optional.of(own), intent.claimedBy(intent.attempt(), time));
    }

    /** Records where contents are about to be written, so that a finisher finds them. */
    public void note(long emailBlock) {
        store(intent.plus(emailBlock));
    }

    /** Records how far an erasure has come, so that a finisher continues there. */
    public void noteRemovedFrom(long email) {
        store(intent.withRemovedFrom(email));
    }

    private void store(Intent next) {
        change(own -> {
            if (rows.swap(
                    Optional.of(own), next.claimedBy(next.attempt(), own.intent().freeFrom()))) {
                intent = next;
            }
        });
        if (!intent.equals(next)) {
            throw new MailException(
                    MailError.UNAVAILABLE, "The operation's progress was not stored: try again");
        }
    }

    /** Nothing is left to do. Does not fail: a row that stays is only finished once more. */
    public void end() {
        stop(this::remove);
    }

    /**
     * Cassandra orders writes by their nodes' clocks. Mail that a slower one wrote at once would
     * lose against this attempt's deletions.
     */
    private void remove(IntentRows.Stored own) {
        boolean leavesTime = store == StoreLayout.Kind.CASSANDRA && intent.kind().deletesContents();
        if (leavesTime
                ? rows.swap(Optional.of(own), intent.endedAt(clock.instant()))
                : rows.delete(own)) {
            state = State.OVER;
        }
    }

    /** Leaves the rest to the next operation or round, which need not wait. Does not fail. */
    public void abandon() {
        stop(own -> freeFrom(own, clock.instant()));
    }

    private void stop(Consumer<IntentRows.Stored> lastWrite) {
        if (state == State.HELD) {
            state = State.ABANDONED;
            change(lastWrite);
        }
    }

    /** Reads first, as an earlier write may have had an unknown outcome. */
    private void change(Consumer<IntentRows.Stored> write) {
        turn.lock();
        try {
            Optional<IntentRows.Stored> own =
                    rows.find(intent.account())
                            .filter(it -> it.intent().attempt().equals(intent.attempt()));
            own.ifPresentOrElse(
                    it -> WritePermit.NONE.run(() -> write.accept(it)), () -> state = State.OVER);
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", intent.account())
                    .setCause(failure)
                    .log("Claim not updated; a round retries");
        } finally {
            turn.unlock();
        }
    }
}
