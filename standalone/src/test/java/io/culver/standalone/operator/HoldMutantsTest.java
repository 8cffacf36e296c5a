package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulation catches each mutant, by the invariant that it breaks. {@code
 * -Doperator.mutants=REGEX} chooses some.
 */
class HoldMutantsTest {
    /** Fails when the product's code has moved, long before the proof would. */
    @ParameterizedTest
    @EnumSource
    void fitsTheProduct(HoldMutant mutant) throws IOException {
        for (Mutation it : mutant.mutations) {
            assertEquals(List.of(), ClassFile.of().verify(it.mutated()));
        }
    }

    @Test
    @Proof
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void eachIsCaught(@TempDir Path folder) throws IOException, InterruptedException {
        List<HoldMutant> mutants =
                Stream.of(HoldMutant.values())
                        .filter(it ->
                                it.name().matches(System.getProperty("operator.mutants", ".*")))
                        .toList();
        Process runs = MutantRuns.start(folder, mutants);
        try {
            assertEquals(0, runs.waitFor(), Files.readString(folder.resolve("log")));
        } finally {
            runs.destroyForcibly();
        }
        assertAll(mutants.stream().map(it -> () -> requireCaught(it, folder)));
    }

    private static void requireCaught(HoldMutant mutant, Path folder) throws IOException {
        String outcome = Files.readString(folder.resolve(mutant.name()));
        assertTrue(outcome.startsWith("seed 0: " + mutant.complaint), mutant + ": " + outcome);
    }
}
