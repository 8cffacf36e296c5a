package io.culver.node.feature.webhook.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.Secret;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReceiverHealthTest {
    private static final EventCaller.Refusal DOWN = EventCaller.Refusal.of("no connection");

    private final ManualClock clock = new ManualClock();
    private final StoredReceivers stored =
            new StoredReceivers(MemoryAccountStore.open().registry(), StoredSecrets.NONE);
    private final EventReceiver receiver =
            new EventReceiver(
                    new EventReceiver.Name("panel", Optional.empty()),
                    256,
                    Set.of(EventKind.ARRIVED),
                    Optional.empty(),
                    Secret.of("key"),
                    clock.instant(),
                    false,
                    Optional.empty(),
                    true);
    private final ReceiverHealth health =
            new ReceiverHealth(receiver, stored, clock, new Random(1));

    /** Lets time pass until a call may be made. */
    private Duration pause() {
        Instant begun = clock.instant();
        while (!health.takeCall()) {
            clock.advance(Duration.ofSeconds(1));
        }
        return Duration.between(begun, clock.instant());
    }

    @Test
    void pausesGrowUpToTheLongest() {
        List<Duration> pauses = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            health.refused(DOWN);
            pauses.add(pause());
        }

        assertEquals(EventLimits.FIRST_PAUSE, pauses.getFirst());
        assertTrue(
                Collections.max(pauses).compareTo(EventLimits.LONGEST_PAUSE) <= 0,
                pauses::toString);
        assertTrue(
                pauses.getLast().toSeconds() >= EventLimits.LONGEST_PAUSE.toSeconds() * 3 / 4,
                pauses::toString);
        assertFalse(health.takeCall(), "one call in each pause");
        health.accepted();
        assertEquals(Duration.ZERO, pause());
    }

    @Test
    void waitsAsLongAsTheReceiverWantsButNotForEver() {
        health.refused(EventCaller.Refusal.ofStatus(429, Duration.ofSeconds(40)));
        assertEquals(Duration.ofSeconds(40), pause());

        health.refused(EventCaller.Refusal.ofStatus(429, Duration.ofDays(400)));
        assertEquals(EventLimits.LONGEST_PAUSE, pause());
    }

    @Test
    void storesFewAndShortErrors() {
        health.refused(DOWN);
        health.report("another");
        assertEquals(DOWN.reason(), stored.lastError(receiver).orElseThrow().reason());

        clock.advance(EventLimits.BETWEEN_ERRORS);
        health.report("x".repeat(1_000));

        String reason = stored.lastError(receiver).orElseThrow().reason();
        assertTrue(
                reason.startsWith("xxx") && reason.length() < EventLimits.ERROR_LENGTH + 10,
                reason);
    }
}
