package io.culver.node.feature.spam;

import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.receiver.Senders;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.AccountId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Sends the lessons of this node's accounts to the spam filter: at least once, and those of one
 * account in the order of its log. Thread-safe.
 */
public final class SpamLearning implements LogReceiver, AutoCloseable {

    private final StoredPositions positions;
    private final LessonSender sender;
    private final Peers peers;
    private final RandomGenerator random;
    private final MeterRegistry meters;
    private final Senders senders;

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
        positions = new StoredPositions(LogPositions.Receiver.SPAM_FILTER, rows, random);
        sender = new LessonSender(filter, contents, clock, meters);
        senders = new Senders(positions, peers, SpamLimits.SENDERS);
        Gauge.builder("culver_spam_waiting_accounts", senders, Senders::waiting).register(meters);
    }

    /**
     * Begins to send.
     *
     * @param threads run each task on a thread of its own
     * @param background runs a task on the calling thread, after the node's more urgent work
     * @param pause throws {@link CancellationException} when the node stops
     */
    public void start(
            AccountOwners owners,
            MessageStore messages,
            StoreCopy copy,
            Executor threads,
            Executor background,
            Rounds rounds,
            Pause pause) {
        peers.onMove(senders::listSoon);
        senders.start(
                new LessonTurns(owners, messages, positions, sender, background, random, meters),
                copy,
                threads,
                rounds,
                pause);
    }

    @Override
    public Ended beforeCommit(AccountId account, List<Decided> entries) {
        if (entries.stream()
                .allMatch(it ->
                        Verdict.of(it.before(), it.change(), it.origin()).isEmpty()
                                && !SecondHalves.include(it.before(), it.entry(), it.origin()))) {
            return (_, _) -> {};
        }
        positions.expect(account, entries.getFirst().before().seq());
        return (base, _) -> senders.committed(account, Optional.of(base));
    }

    @Override
    public void resume(AccountId account, int number) {
        if (number == LogPositions.Receiver.SPAM_FILTER.number()) {
            senders.resume(account);
        }
    }

    /** Stops sending, and stores the positions. To be called once {@code pause} throws. */
    @Override
    public void close() {
        senders.stop();
        sender.close();
        senders.awaitStop();
    }
}
