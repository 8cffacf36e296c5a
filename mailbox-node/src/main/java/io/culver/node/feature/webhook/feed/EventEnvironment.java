package io.culver.node.feature.webhook.feed;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.AccountId;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.feature.webhook.position.SharedPositions;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * What events need of the node in which they run.
 *
 * @param threads run each task on a thread of its own
 * @param background runs a task on the calling thread, after the node's more urgent work
 * @param pause throws {@link java.util.concurrent.CancellationException} when the node stops
 * @param random for keys; must be cryptographically secure
 */
public record EventEnvironment(
        AccountOwners owners,
        MessageStore messages,
        LogPositions positions,
        SharedPositions shared,
        Registry registry,
        StoredSecrets secrets,
        LoginsByAccountId names,
        LoginHistory logins,
        Peers peers,
        StoreCopy copy,
        Supplier<Optional<Heartbeat>> heartbeat,
        Executor threads,
        Executor background,
        Rounds rounds,
        Pause pause,
        Clock clock,
        RandomGenerator random,
        MeterRegistry meters) {
    LogEvents logEvents() {
        return new LogEvents(owners, messages, clock);
    }

    EventSource source(boolean ofAlarms) {
        return ofAlarms ? new AlarmEvents(logins, owners, clock) : logEvents();
    }

    StoredReceivers receivers() {
        return new StoredReceivers(registry, secrets);
    }

    StoredPositions positionsOf(EventReceiver receiver, boolean ofAlarms) {
        var stored =
                ofAlarms
                        ? new LogPositions.Receiver(receiver.number() + 1, EventLimits.ALARM_SLICES)
                        : new LogPositions.Receiver(receiver.number(), DirectorySlice.COUNT);
        return new StoredPositions(stored, positions, random);
    }

    /** The accounts in which a receiver has a position. Reads as they are needed. */
    Stream<AccountId> withPosition(EventReceiver receiver, boolean ofAlarms) {
        if (receiver.sharesPositions()) {
            return shared.waitingFor(receiver.positionKey(ofAlarms)).map(Map.Entry::getKey);
        }
        StoredPositions own = positionsOf(receiver, ofAlarms);
        return own.receiver().slices().stream().mapMulti(own::forEach);
    }
}
