package io.culver.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RaceTest {
    /** The test decides when each request runs. */
    private final List<Runnable> requests = new ArrayList<>();

    private final Race<String> race = new Race<>(requests::add);

    private static Callable<Optional<String>> failing(RuntimeException failure) {
        return () -> {
            throw failure;
        };
    }

    @Test
    void theFirstResultEndsTheRace() {
        race.begin(() -> Optional.of("late"));
        race.begin(() -> Optional.of("early"));
        assertFalse(race.endsWithin(Duration.ZERO));

        requests.getLast().run();

        assertTrue(race.endsWithin(Duration.ZERO));
        assertEquals(Optional.of("early"), race.result());
    }

    @Test
    void aFailureOrAnEmptyAnswerLeavesTheRaceToTheOthers() {
        race.begin(failing(new IllegalStateException()));
        race.begin(Optional::empty);
        race.begin(() -> Optional.of("last"));

        requests.get(0).run();
        requests.get(1).run();
        assertFalse(race.endsWithin(Duration.ZERO));

        requests.get(2).run();
        assertEquals(Optional.of("last"), race.result());
    }

    @Test
    void withoutAResultItFailsAsTheEarliestRequestThatHasFailed() {
        var earliest = new IllegalStateException();
        race.begin(Optional::empty);
        race.begin(failing(earliest));
        race.begin(failing(new IllegalStateException()));

        requests.reversed().forEach(Runnable::run);

        assertSame(earliest, assertThrows(IllegalStateException.class, race::result));
    }

    @Test
    void isEmptyIfNoSourceHasTheResult() {
        race.begin(Optional::empty);
        requests.forEach(Runnable::run);
        assertEquals(Optional.empty(), race.result());
    }

    @Test
    void closingInterruptsTheLoser() throws InterruptedException {
        var begun = new CountDownLatch(1);
        var stopped = new CountDownLatch(1);
        try (var threaded = new Race<String>(Parallel.NEW_THREADS)) {
            threaded.begin(() -> {
                try {
                    begun.countDown();
                    new CountDownLatch(1).await();
                    return Optional.of("loser");
                } finally {
                    stopped.countDown();
                }
            });
            begun.await();
            threaded.begin(() -> Optional.of("winner"));
            assertEquals(Optional.of("winner"), threaded.result());
        }
        stopped.await();
    }
}
