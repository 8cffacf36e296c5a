package io.culver.simulation;

import static org.junit.jupiter.api.Assertions.fail;

import io.culver.testkit.proof.Proof;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation detects each defect. */
@Isolated("controls what is logged")
@Proof
class DefectsTest {
    private static final int SEEDS = Integer.getInteger("simulate.defect.seeds", 60);

    @ParameterizedTest
    @MethodSource("io.culver.simulation.Defects#all")
    void isDetected(Defect defect) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Simulation.Outcome outcome = Simulation.run(seed, false, defect);
            if (!outcome.violations().isEmpty()) {
                String what = outcome.violations().getFirst().lines().findFirst().orElse("");
                System.out.printf("%s: detected by seed %s, %s%n", defect, seed, what);
                return;
            }
        }
        fail("not detected by " + SEEDS + " seeds");
    }
}
