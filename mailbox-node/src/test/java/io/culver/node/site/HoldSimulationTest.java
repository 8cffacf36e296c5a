package io.culver.node.site;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/** {@code -Dsites.first=N -Dsites.seeds=N} runs other seeds. */
@Timeout(value = 2, unit = TimeUnit.HOURS)
@Proof
class HoldSimulationTest {
    @TempDir Path folder;

    @Test
    void allInvariantsHold() throws IOException {
        long seeds = Long.getLong("sites.seeds", 30);
        Set<HoldSimulation.Step> taken =
                run(Long.getLong("sites.first", 1), seeds, HoldMutant.NONE);
        assertTrue(
                seeds < 30 || taken.size() == HoldSimulation.Step.values().length, taken::toString);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void findsMutant(HoldMutant mutant) {
        AssertionError found = assertThrows(AssertionError.class, () -> run(1, 30, mutant));
        System.out.println(mutant + ": " + found.getMessage());
        assertTrue(
                String.valueOf(found.getMessage()).contains("invariant " + mutant.invariant),
                found::getMessage);
    }

    private Set<HoldSimulation.Step> run(long first, long seeds, HoldMutant mutant)
            throws IOException {
        Set<HoldSimulation.Step> taken = EnumSet.noneOf(HoldSimulation.Step.class);
        for (long seed = first; seed < first + seeds; seed++) {
            taken.addAll(HoldSimulation.run(seed, mutant, folder));
        }
        return taken;
    }
}
