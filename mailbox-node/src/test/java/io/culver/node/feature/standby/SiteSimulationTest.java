package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dsites.first=N -Dsites.seeds=N} runs other seeds. */
@Tag("slow")
class SiteSimulationTest {
    private static final int KINDS_OF_EVENTS = 10;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void allInvariantsHold() {
        Map<String, Integer> seen = new TreeMap<>();
        long first = Long.getLong("sites.first", 1);
        long seeds = Long.getLong("sites.seeds", 30);
        LongStream.range(first, first + seeds)
                .forEach(seed -> {
                    SiteSimulation.run(seed, WeakerRule.NONE, seen);
                    if (seed % 100 == 0) {
                        System.out.println("passed up to seed " + seed);
                    }
                });
        System.out.println(seeds + " seeds: " + seen);
    }

    @Test
    @Proof
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void allInvariantsHoldWithNewSeeds() {
        Map<String, Integer> seen = new TreeMap<>();
        NewSeeds.run(
                70, seed -> SiteSimulation.run(seed, WeakerRule.NONE, seen), () -> missing(seen));
    }

    private static List<String> missing(Map<String, Integer> seen) {
        long kinds = seen.values().stream().filter(it -> it > 0).count();
        return kinds == KINDS_OF_EVENTS ? List.of() : List.of("other events than " + seen);
    }

    @Proof
    @ParameterizedTest
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void findsWeakerRule(WeakerRule rule) {
        AssertionError found =
                assertThrows(
                        AssertionError.class,
                        () ->
                                LongStream.range(1, 500)
                                        .forEach(seed ->
                                                SiteSimulation.run(seed, rule, new HashMap<>())));
        System.out.println(rule + ": " + found.getMessage());
        assertTrue(String.valueOf(found.getMessage()).contains("invariant"), found::getMessage);
    }
}
