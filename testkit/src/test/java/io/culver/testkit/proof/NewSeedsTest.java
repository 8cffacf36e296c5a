package io.culver.testkit.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewSeedsTest {
    @Test
    void continuesUntilAllHasHappened() {
        List<Long> seeds = new ArrayList<>();
        NewSeeds.run(2, seeds::add, () -> seeds.size() < 3 ? List.of("a crash") : List.of());
        assertEquals(List.of(NewSeeds.FIRST, NewSeeds.FIRST + 1, NewSeeds.FIRST + 2), seeds);
    }

    @Test
    void failsForWhatNeverHappens() {
        var failure =
                assertThrows(
                        AssertionError.class,
                        () -> NewSeeds.run(2, _ -> {}, () -> List.of("a crash")));
        assertEquals("never happened in 20 seeds: [a crash]", failure.getMessage());
    }

    @Test
    void namesTheSeedThatFails() {
        NewSeeds.Trial losing =
                _ -> {
                    throw new IOException("lost");
                };
        var failure = assertThrows(AssertionError.class, () -> NewSeeds.run(2, losing, List::of));
        assertEquals("seed " + NewSeeds.FIRST + ": lost", failure.getMessage());
    }
}
