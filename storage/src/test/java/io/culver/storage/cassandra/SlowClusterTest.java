package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Statements are held back while all answers are slow, and only then. */
class SlowClusterTest {
    private long now;
    private int probes;
    private CompletableFuture<Boolean> probe = new CompletableFuture<>();
    private final SlowCluster cluster =
            new SlowCluster(
                    () -> now,
                    () -> {
                        probes++;
                        return probe;
                    });

    private void answerAfterFiveSeconds(Runnable meanwhile) {
        var answer = new CompletableFuture<Boolean>();
        var _ = cluster.timed(answer);
        now += Duration.ofSeconds(5).toNanos();
        meanwhile.run();
        answer.complete(true);
    }

    @Test
    void refusesUntilAProbeIsAnsweredInTime() {
        answerAfterFiveSeconds(() -> {});
        assertFalse(cluster.allows());

        now += SlowCluster.PROBE.toNanos();
        probe = CompletableFuture.completedFuture(true);
        assertTrue(cluster.allows());
    }

    @Test
    void slowAnswerAmongTimelyOnesChangesNothing() {
        answerAfterFiveSeconds(() -> {
            var _ = cluster.timed(CompletableFuture.completedFuture(true));
        });

        assertTrue(cluster.allows());
        assertEquals(0, probes);
    }
}
