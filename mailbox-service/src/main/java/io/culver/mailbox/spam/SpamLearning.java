package io.culver.mailbox.spam;

import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.limits.SpamLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Origin;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the lessons of this node's accounts to the spam filter: at least once, and those of one
 * account in the order of its log. Thread-safe.
 */
public final class SpamLearning implements LogReceiver, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(SpamLearning.class);

    private final StoredPositions positions;
    private final LessonSender sender;
    private final Peers peers;
    private final RandomGenerator random;
    private final MeterRegistry meters;
    private final PositionListing listing;
    private final WaitingAccounts waiting = new WaitingAccounts();
    private final CountDownLatch stopped = new CountDownLatch(SpamLimits.SENDERS);

    /**
     * Takes note of lessons from now on, and sends them once it is started.
     *
     * @param filter closed with this object
     */
    public SpamLearning(
            SpamFilter filter,
            LogPositions rows,
            ReadContents contents,
            Peers peers,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters) {
        this.peers = peers;
        this.random = random;
        this.meters = meters;
        positions = new StoredPositions(rows, random);
        sender = new LessonSender(filter, contents, clock, meters);
        listing = new PositionListing(positions, peers, this::resume);
        Gauge.builder("culver_spam_waiting_accounts", waiting, WaitingAccounts::size)
                .register(meters);
    }

    /**
     * Begins to send.
     *
     * @param threads run each task on a thread of its own
     * @param background runs a task on the calling thread, after the node's more urgent work
     * @param pause throws {@link CancellationException} when the node stops
     */
    public void start(AccountOwners owners, Executor threads, Executor background, Pause pause) {
        var turns = new Turns(owners, positions, sender, background, random, meters);
        for (int i = 0; i < SpamLimits.SENDERS; i++) {
            threads.execute(() -> send(turns, pause));
        }
        peers.onMove(listing::request);
        threads.execute(() -> listing.run(pause));
    }

    @Override
    public boolean wants(AccountState before, Change change, Origin origin) {
        return Verdict.of(before, change, origin).isPresent();
    }

    @Override
    public void beforeCommit(AccountId account, ModSeq base) {
        positions.expect(account, base);
    }

    @Override
    public void afterCommit(AccountId account, Bookmark base) {
        waiting.add(new WaitingAccount(account, Optional.of(base), false));
    }

    /** Sends the lessons of an account, if it has any. Returns at once. */
    public void resume(AccountId account) {
        waiting.add(new WaitingAccount(account, Optional.empty(), true));
    }

    private void send(Turns turns, Pause pause) {
        try {
            for (var next = waiting.take(); next.isPresent(); next = waiting.take()) {
                waiting.release(next.get(), serve(next.get(), turns, pause));
            }
        } catch (CancellationException _) {
            // The node is stopping. The positions show its successor where to resume.
        } finally {
            stopped.countDown();
        }
    }

    /** Returns whether the account needs another turn. */
    private boolean serve(WaitingAccount account, Turns turns, Pause pause) {
        try {
            if (!account.takeRequest() && peers.belongsElsewhere(account.account())) {
                listing.pass(account.account());
                return false;
            }
            Turns.Result result = turns.take(account);
            account.storeWorked();
            if (result == Turns.Result.FILTER_FAILED) {
                pause.forAbout(sender.pause());
            }
            return result != Turns.Result.DONE;
        } catch (CancellationException end) {
            throw end;
        } catch (RuntimeException failure) {
            pause.forAbout(SpamLimits.FIRST_PAUSE);
            if (account.retriesStore()) {
                return true;
            }
            log.atWarn()
                    .addKeyValue("account", account.account())
                    .setCause(failure)
                    .log("Lessons for the spam filter could not be read; the next listing retries");
            return false;
        }
    }

    /** Stops sending, and stores the positions. To be called once {@code pause} throws. */
    @Override
    public void close() {
        waiting.close();
        sender.close();
        try {
            var _ = stopped.await(SpamLimits.CLOSING_TIME.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
