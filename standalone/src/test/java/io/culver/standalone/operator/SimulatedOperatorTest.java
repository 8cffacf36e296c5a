package io.culver.standalone.operator;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Doperator.first=N -Doperator.seeds=N} runs other seeds. */
@Tag("slow")
class SimulatedOperatorTest {
    static LongStream seeds() {
        long first = Long.getLong("operator.first", 1);
        return LongStream.range(first, first + Long.getLong("operator.seeds", 2));
    }

    @Timeout(value = 3, unit = TimeUnit.MINUTES)
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void losesNothingAndGivesNothingTwice(long seed, @TempDir Path folder) throws IOException {
        SimulatedOperator.run(seed, folder);
    }

    @Test
    @Proof
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void takesEachStepWithNewSeeds(@TempDir Path folder) {
        Set<Step> left = EnumSet.range(Step.DELIVER, Step.INDEX);
        NewSeeds.run(
                4,
                seed ->
                        left.removeAll(
                                SimulatedOperator.run(
                                        seed,
                                        Files.createDirectory(folder.resolve("seed" + seed)))),
                () -> left);
    }
}
