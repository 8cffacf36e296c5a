package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fixed seeds; {@code -Doperator.first=N -Doperator.seeds=N} runs others. */
@Tag("slow")
class SimulatedOperatorTest {
    private static final Set<Step> SUCCEEDED = EnumSet.noneOf(Step.class);

    static LongStream seeds() {
        long first = Long.getLong("operator.first", 1);
        return LongStream.range(first, first + Long.getLong("operator.seeds", 5));
    }

    @Timeout(value = 3, unit = TimeUnit.MINUTES)
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void losesNothingAndGivesNothingTwice(long seed, @TempDir Path folder) throws IOException {
        SUCCEEDED.addAll(SimulatedOperator.run(seed, folder));
    }

    /** A step that is always refused would prove nothing. */
    @AfterAll
    static void eachStepHasSucceeded() {
        if (seeds().count() > 1) {
            assertEquals(EnumSet.range(Step.DELIVER, Step.INDEX), SUCCEEDED);
        }
    }
}
