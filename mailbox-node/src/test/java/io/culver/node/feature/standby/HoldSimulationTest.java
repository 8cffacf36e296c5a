package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dproofs.seed=N -Dsites.seeds=N} runs other seeds. */
@Timeout(value = 2, unit = TimeUnit.HOURS)
@Proof
class HoldSimulationTest {
    @TempDir Path folder;

    @Test
    void allInvariantsHold() {
        Set<HoldSimulation.Step> left = EnumSet.allOf(HoldSimulation.Step.class);
        NewSeeds.run(
                Integer.getInteger("sites.seeds", 20),
                seed -> left.removeAll(HoldSimulation.run(seed, HoldMutant.NONE, folder)),
                () -> left);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void findsMutant(HoldMutant mutant) {
        AssertionError found = assertThrows(AssertionError.class, () -> runFixedSeeds(mutant));
        System.out.println(mutant + ": " + found.getMessage());
        assertTrue(
                String.valueOf(found.getMessage()).contains("invariant " + mutant.invariant),
                found::getMessage);
    }

    private void runFixedSeeds(HoldMutant mutant) throws IOException {
        for (long seed = 1; seed <= 30; seed++) {
            HoldSimulation.run(seed, mutant, folder);
        }
    }
}
