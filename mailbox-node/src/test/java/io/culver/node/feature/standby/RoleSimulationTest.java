package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dsites.first=N -Dsites.seeds=N} runs other seeds. */
@Tag("slow")
class RoleSimulationTest {
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aRescueStaysDueAndPossible() {
        Map<String, Integer> seen = new TreeMap<>();
        long first = Long.getLong("sites.first", 1);
        long seeds = Long.getLong("sites.seeds", 60);
        LongStream.range(first, first + seeds)
                .forEach(seed -> RoleSimulation.run(seed, RoleSimulation.Mutant.NONE, seen));
        System.out.println(seeds + " seeds: " + seen);
    }

    @Test
    @Proof
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aRescueStaysDueAndPossibleWithNewSeeds() {
        Map<String, Integer> seen = new TreeMap<>();
        NewSeeds.run(
                140,
                seed -> RoleSimulation.run(seed, RoleSimulation.Mutant.NONE, seen),
                () -> seen.entrySet().stream().filter(it -> it.getValue() == 0).toList());
    }

    @Proof
    @ParameterizedTest
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void finds(RoleSimulation.Mutant mutant) {
        Executable seeds =
                () ->
                        LongStream.range(1, 1_000)
                                .forEach(seed -> RoleSimulation.run(seed, mutant, new HashMap<>()));
        String found = String.valueOf(assertThrows(AssertionError.class, seeds).getMessage());
        System.out.println(mutant + ": " + found);
        assertTrue(found.contains("invariant"), found);
    }

    @Test
    void anEarlierRescueInTheSameTermEndsNoLaterOne() {
        RoleSimulation.run(5571, RoleSimulation.Mutant.NONE, new HashMap<>());
    }
}
