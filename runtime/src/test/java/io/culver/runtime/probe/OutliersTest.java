package io.culver.runtime.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Delays are in milliseconds, and the nodes are numbered from 0. */
class OutliersTest {
    private final Outliers<Integer> outliers = new Outliers<>();

    @CanIgnoreReturnValue
    private List<Integer> tick(int count, int... millis) {
        Map<Integer, Duration> delays = new HashMap<>();
        for (int node = 0; node < millis.length; node++) {
            delays.put(node, Duration.ofMillis(millis[node]));
        }
        List<Integer> ejected = List.of();
        for (int i = 0; i < count; i++) {
            ejected = outliers.tick(delays, delays.keySet());
        }
        return ejected;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 2000 1          | [1]
                    1 200 20          | [1]
                    1 199 1           | []
                    1 5000            | [1]
                    1 2000 2000       | []
                    1 2000 2000 1     | [1, 2]
                    2000 2000 2000    | []
                    150 900 300       | []
                    400 5000 400      | [1]
                    600 5000 600      | []
                    5000              | []
                    """)
    void ejectsOnlyNodesThatAreFarSlowerThanHalfOfAll(String delays, String ejected) {
        int[] millis = Arrays.stream(delays.split(" ")).mapToInt(Integer::parseInt).toArray();
        assertEquals(ejected, tick(60, millis).toString());
    }

    @Test
    void aShortTroubleEjectsNobody() {
        for (int i = 0; i < 10; i++) {
            assertEquals(List.of(), tick(Ejection.TICKS_TO_EJECT - 1, 1, 2000, 1));
            tick(1, 1, 1, 1);
        }
    }

    private int ticksToReturn() {
        assertEquals(List.of(1), tick(Ejection.TICKS_TO_EJECT, 1, 2000, 1));
        int ticks = 1;
        while (!tick(1, 1, 1, 1).isEmpty()) {
            ticks++;
        }
        return ticks;
    }

    @Test
    void aNodeThatKeepsFallingSickStaysOutLongerUpToABound() {
        assertEquals(
                List.of(20, 40, 80, 160, 160),
                Stream.generate(this::ticksToReturn).limit(5).toList());
        tick(Ejection.MEMORY, 1, 1, 1);
        assertEquals(20, ticksToReturn());
    }

    @Test
    void anOutageOfAllEndsEachEjectionAndNodesMayRecoverOneByOne() {
        assertEquals(List.of(1), tick(30, 1, 5000, 1));
        assertEquals(List.of(), tick(1, 5000, 5000, 5000));
        assertEquals(List.of(), tick(30, 1, 5000, 5000));
        assertEquals(List.of(), tick(Ejection.SETTLING, 1, 1, 5000));
        assertEquals(List.of(), tick(60, 1, 1, 1));
    }

    /**
     * The account slows down whichever node has it, and that node's median follows four ticks
     * later.
     */
    @Test
    void aCostlyAccountDoesNotChaseNodesOutOneAfterTheOther() {
        Set<Integer> everEjected = new HashSet<>();
        List<Integer> owners = new ArrayList<>(Collections.nCopies(4, 0));
        for (int i = 0; i < 3600; i++) {
            int[] millis = {1, 1, 1, 1, 1, 1};
            millis[owners.removeFirst()] = 1000;
            List<Integer> ejected = tick(1, millis);
            everEjected.addAll(ejected);
            owners.add(
                    IntStream.range(0, 6)
                            .filter(it -> !ejected.contains(it))
                            .findFirst()
                            .orElseThrow());
        }
        assertEquals(Set.of(0), everEjected);
    }

    @Test
    void aNodeThatFailsComesBeforeOneThatOnlyWaitsToReturn() {
        tick(30, 2000, 1, 1);
        assertEquals(List.of(1, 0), tick(Ejection.TICKS_TO_EJECT + 1, 1, 5000, 1));
    }
}
