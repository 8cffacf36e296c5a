package io.culver.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Under random faults, nothing is lost, duplicated or shown in the wrong order. Each build runs a
 * few seeds; {@code ./mvnw -Psimulate -Dsimulate.seeds=1000 -Dsimulate.first=1} runs more.
 */
@Isolated("controls what is logged")
class SimulationTest {
    private static final int SEEDS = Integer.getInteger("simulate.seeds", 9);
    private static final long FIRST = Long.getLong("simulate.first", 1);

    @Test
    @Tag("slow")
    void noSeedFindsViolations() {
        simulate(FIRST, SEEDS);
    }

    @Test
    @Proof
    void noNewSeedFindsViolations() {
        var statistics = new RunStatistics();
        NewSeeds.run(
                18,
                seed -> simulate(seed, statistics),
                () -> statistics.outlined() > 0 ? List.of() : List.of("a commit on an outline"));
        System.out.println(statistics);
    }

    @Test
    void oneFurtherSeedFindsNoViolation() {
        simulate(28, 1);
    }

    /** Seed 84 keeps so few entries in its log that NOTIFY has overflowed in it. */
    @Test
    @Tag("slow")
    void aSeedThatOnceFailedFindsNoViolation() {
        simulate(84, 1);
    }

    /** In this seed, an undelete brings back mail of which a restored folder has duplicates. */
    @Test
    @Tag("slow")
    void aDuplicateInARestoredFolderDoesNotHideTheLossOfItsOriginal() {
        simulate(146_158_920, 1);
    }

    private static void simulate(long first, int seeds) {
        var statistics = new RunStatistics();
        for (long seed = first; seed < first + seeds; seed++) {
            simulate(seed, statistics);
        }
        System.out.println(statistics);
    }

    private static void simulate(long seed, RunStatistics statistics) {
        Simulation.Outcome outcome = Simulation.run(seed, false, Defect.NONE);
        if (!outcome.violations().isEmpty()) {
            fail(report(outcome));
        }
        statistics.add(outcome);
    }

    private static String report(Simulation.Outcome outcome) {
        String eventLog = Simulation.run(outcome.seed(), true, Defect.NONE).eventLog();
        return """
        seed %s:
        %s
        %s
        To repeat: ./mvnw -Psimulate -Dsimulate.first=%s -Dsimulate.seeds=1
        """
                .formatted(
                        outcome.seed(),
                        String.join("\n", outcome.violations()),
                        eventLog,
                        outcome.seed());
    }

    @Test
    @Tag("slow")
    void sameSeedRepeatsRun() {
        long first = Simulation.run(7, false, Defect.NONE).trace();
        assertEquals(first, Simulation.run(7, true, Defect.NONE).trace());
        assertNotEquals(first, Simulation.run(8, false, Defect.NONE).trace());
    }
}
