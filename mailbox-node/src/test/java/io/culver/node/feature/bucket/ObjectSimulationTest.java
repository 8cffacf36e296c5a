package io.culver.node.feature.bucket;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.culver.node.feature.bucket.ObjectSimulation.Mutant;
import io.culver.testkit.bucket.ObjectFault;
import io.culver.testkit.proof.NewSeeds;
import io.culver.testkit.proof.Proof;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link ObjectSimulation}: {@code -Dsimulate.seeds=N}, beginning at {@code
 * -Dsimulate.first=N}.
 */
class ObjectSimulationTest {
    private static final int SEEDS = Integer.getInteger("simulate.seeds", 13);
    private static final long FIRST = Long.getLong("simulate.first", 1);

    /** Within these, each mutant is found. */
    private static final int MUTANT_SEEDS = 2_000;

    private static final Logger LOG =
            (Logger) LoggerFactory.getLogger("io.culver.node.feature.bucket");

    @BeforeAll
    static void silenceAlarms() {
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void restoreAlarms() {
        LOG.setLevel(null);
    }

    /** Virtual threads take turns much faster among themselves. */
    private static void simulate(long seed, Mutant mutant, Map<String, Long> events)
            throws InterruptedException {
        var task = new FutureTask<>(() -> new ObjectSimulation(seed, mutant, events).run(), true);
        Thread.startVirtualThread(task);
        try {
            task.get();
        } catch (ExecutionException e) {
            throw new AssertionError(String.valueOf(e.getCause()), e.getCause());
        }
    }

    @Test
    @Tag("slow")
    void noSeedLosesOrLeaksAnything() throws InterruptedException {
        simulateSeeds(FIRST, SEEDS);
    }

    @Test
    @Proof
    void noNewSeedLosesOrLeaksAnything() {
        List<String> kinds =
                Stream.concat(
                                Stream.of(ObjectFault.values()).map(Enum::name),
                                Stream.of(
                                        "deaths",
                                        "restores",
                                        "returns",
                                        "messages returned",
                                        "messages expired",
                                        "reads of parcels"))
                        .toList();
        Map<String, Long> events = new TreeMap<>();
        NewSeeds.run(
                40,
                seed -> simulate(seed, Mutant.NONE, events),
                () -> kinds.stream().filter(it -> events.getOrDefault(it, 0L) == 0).toList());
    }

    @Test
    void oneFurtherSeedLosesAndLeaksNothing() throws InterruptedException {
        simulateSeeds(41, 1);
    }

    private static void simulateSeeds(long first, int seeds) throws InterruptedException {
        Map<String, Long> events = new TreeMap<>();
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                simulate(seed, Mutant.NONE, events);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        System.out.println(seeds + " seeds: " + events);
    }

    @Proof
    @ParameterizedTest
    @CsvSource({
        "VERIFIED_AT_ONCE, mail is lost",
        "ROWS_DELETED_TOO_EARLY, rows are gone without an installed parcel",
        "COLLECTED_TOO_EARLY, mail is lost",
        "NEVER_COLLECTED, an unnamed object exists",
        "RETURN_IGNORES_THE_LEASE, rows are gone without an installed parcel"
    })
    void findsTheMutant(Mutant mutant, String expected) throws InterruptedException {
        for (long seed = 1; seed <= MUTANT_SEEDS; seed++) {
            try {
                simulate(seed, mutant, new HashMap<>());
            } catch (AssertionError e) {
                System.out.println(mutant + ", seed " + seed + ": " + e.getMessage());
                if (String.valueOf(e.getMessage()).contains(expected)) {
                    return;
                }
            }
        }
        throw new AssertionError(mutant + " was not found");
    }
}
