package io.culver.runtime.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Delays are in milliseconds, and the nodes are numbered from 0. */
class OutliersTest {
    private final Outliers<Integer> outliers = new Outliers<>();

    @CanIgnoreReturnValue
    private List<Integer> tick(int count, int... millis) {
        Map<Integer, Latency> delays = new HashMap<>();
        for (int node = 0; node < millis.length; node++) {
            delays.put(node, new Latency(Duration.ofMillis(millis[node]), 0));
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

    @ParameterizedTest
    @ValueSource(ints = {1000, 5000})
    void aNodeThatWaitsToReturnMakesRoomForASlowOne(int millis) {
        var _ = Stream.generate(this::ticksToReturn).limit(3).toList();
        tick(30, 1, 2000, 1);
        assertEquals(List.of(1), tick(6, 1, 1, 1));
        assertEquals(List.of(0), tick(Ejection.TICKS_TO_EJECT, millis, 1, 1));
        assertEquals(List.of(0), tick(Ejection.FIRST_HOLD - 1, 1, 1, 1));
        assertEquals(List.of(), tick(1, 1, 1, 1));
    }

    @Test
    void theNodeThatHasBeenHealthyLongestReturnsIfTooManyAreOut() {
        tick(30, 1, 2000, 2000, 1, 1);
        tick(1, 1, 2000, 1, 1, 1);
        assertEquals(List.of(1, 2), tick(1, 1, 1, 1, 1, 1));
        assertEquals(List.of(0, 1), tick(Ejection.TICKS_TO_EJECT, 2000, 1, 1, 1, 1));
    }

    /** A costly account does that if it makes the threads of whichever node has it hang. */
    @Test
    void aFaultThatFollowsTheWorkNeverEjectsMoreThanHalf() {
        List<Integer> ejected = List.of();
        int most = 0;
        for (int i = 0; i < 3600; i++) {
            int owner = 0;
            while (ejected.contains(owner)) {
                owner++;
            }
            int[] millis = {1, 1, 1, 1, 1, 1};
            millis[owner] = 5000;
            ejected = tick(1, millis);
            most = Math.max(most, ejected.size());
        }
        assertEquals(3, most);
    }
}
