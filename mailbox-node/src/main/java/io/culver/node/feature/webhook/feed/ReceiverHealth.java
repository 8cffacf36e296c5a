package io.culver.node.feature.webhook.feed;

import io.culver.model.MailException;
import io.culver.model.time.Clocks;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.proto.log.LogText;
import io.culver.runtime.TokenBucket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a receiver accepts this node's calls. While it does not, the senders that have failed
 * make one call in each pause between them. Thread-safe.
 */
final class ReceiverHealth {
    private static final Logger log = LoggerFactory.getLogger(ReceiverHealth.class);

    private final EventReceiver receiver;
    private final StoredReceivers stored;
    private final Clock clock;
    private final RandomGenerator random;
    private final TokenBucket reports;
    private Optional<Instant> failingSince = Optional.empty();
    private Instant nextCall = Instant.MIN;

    ReceiverHealth(
            EventReceiver receiver, StoredReceivers stored, Clock clock, RandomGenerator random) {
        this.receiver = receiver;
        this.stored = stored;
        this.clock = clock;
        this.random = random;
        this.reports = TokenBucket.oncePer(EventLimits.BETWEEN_ERRORS, Clocks.nanos(clock));
    }

    synchronized boolean isFailing() {
        return failingSince.isPresent();
    }

    synchronized void accepted() {
        failingSince = Optional.empty();
    }

    void refused(EventCaller.Refusal refusal) {
        synchronized (this) {
            Instant now = Clocks.monotonic(clock).instant();
            if (failingSince.isEmpty()) {
                failingSince = Optional.of(now);
                nextCall = now;
            }
            Instant wanted = now.plus(bounded(refusal.retryAfter()));
            nextCall = wanted.isAfter(nextCall) ? wanted : nextCall;
        }
        report(refusal.reason());
    }

    /** Whether the sender that asks may make the next call now. */
    synchronized boolean takeCall() {
        Instant now = Clocks.monotonic(clock).instant();
        if (failingSince.isEmpty()) {
            return true;
        }
        if (now.isBefore(nextCall)) {
            return false;
        }
        Duration pause = bounded(Duration.between(failingSince.get(), now));
        // A random part keeps nodes from calling at the same time.
        nextCall = now.plus(pause).minusMillis(random.nextLong(pause.toMillis() / 4));
        return true;
    }

    private static Duration bounded(Duration pause) {
        return Duration.ofSeconds(
                Math.clamp(
                        pause.toSeconds(),
                        EventLimits.FIRST_PAUSE.toSeconds(),
                        EventLimits.LONGEST_PAUSE.toSeconds()));
    }

    /** Logs and stores an error, unless there was one a moment ago. */
    void report(String reason) {
        if (!reports.tryTake(1)) {
            return;
        }
        String shown = LogText.of(reason, EventLimits.ERROR_LENGTH);
        log.atWarn()
                .addKeyValue("receiver", receiver.name())
                .addKeyValue("reason", shown)
                .log("Receiver does not get its events; they wait and are sent again");
        try {
            stored.note(receiver, new EventReceiver.Failure(clock.instant(), shown));
        } catch (MailException failure) {
            log.atDebug().setCause(failure).log("Error of a receiver not stored");
        }
    }
}
