package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Fixed seeds; {@code -Doperator.first=N -Doperator.seeds=N} runs others. */
class HoldSimulationTest {
    static final Duration PATIENCE = Duration.ofSeconds(20);

    static LongStream seeds() {
        long first = Long.getLong("operator.first", 1);
        return LongStream.range(first, first + Long.getLong("operator.seeds", 2));
    }

    @Tag("slow")
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void keepsAllInSecret(long seed, @TempDir Path folder) throws IOException {
        assertTrue(
                HoldSimulation.run(seed, HoldSimulation.stepsOf(seed), PATIENCE, folder)
                        .contains(Step.HOLD));
    }

    /** A step that is always refused would prove nothing. */
    @Test
    @Proof
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void takesEachStep(@TempDir Path folder) throws IOException {
        Set<Step> left = EnumSet.complementOf(EnumSet.copyOf(HoldSimulation.LEFT_OUT));
        for (long seed = HoldSimulation.HANDS; seed < 2 * HoldSimulation.HANDS; seed++) {
            left.removeAll(
                    HoldSimulation.run(
                            seed,
                            HoldSimulation.stepsOf(seed),
                            PATIENCE,
                            folder.resolve("seed" + seed)));
        }
        left.remove(Step.UNPACK); // holds refuse it
        assertEquals(Set.of(), left);
    }

    /** Otherwise the failure of a mutant would show nothing. */
    @Proof
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    @ParameterizedTest
    @EnumSource
    void passesTheStoriesOfMutants(HoldMutant.Story story, @TempDir Path folder)
            throws IOException {
        assertFalse(HoldSimulation.run(0, story.steps(), PATIENCE, folder).isEmpty());
    }
}
