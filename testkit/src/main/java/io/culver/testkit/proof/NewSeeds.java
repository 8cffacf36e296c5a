package io.culver.testkit.proof;

import java.util.Collection;
import java.util.function.Supplier;

/**
 * Seeds that no earlier run has tried. {@code .ci/run} derives the first one from the sources, and
 * passes it as {@code -Dproofs.seed}.
 */
public final class NewSeeds {
    /** Beyond the fixed seeds of the other tiers. */
    public static final long FIRST = Long.getLong("proofs.seed", 10_000);

    /** What has not happened in this many times the usual seeds can no longer happen. */
    private static final int PATIENCE = 10;

    private NewSeeds() {}

    /** The run of one seed. */
    public interface Trial {
        void run(long seed) throws Exception;
    }

    /**
     * Runs this many seeds, and further ones until all that a simulation can do has happened. A
     * step that never happens would prove nothing, but a few seeds may miss a rare one.
     *
     * @param missing names what has not happened so far
     */
    public static void run(int count, Trial trial, Supplier<Collection<?>> missing) {
        for (int i = 0; i < count || !missing.get().isEmpty(); i++) {
            if (i == PATIENCE * count) {
                throw new AssertionError("never happened in " + i + " seeds: " + missing.get());
            }
            try {
                trial.run(FIRST + i);
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + (FIRST + i) + ": " + e.getMessage(), e);
            }
        }
    }
}
