package io.culver.simulation;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The probability of each kind of fault, for one call.
 *
 * @param storeRefuses the store fails, and the write was certainly not applied
 * @param appendLost an append to the log fails with an unknown result, and was not applied
 * @param appendApplied an append fails with an unknown result, but was applied
 * @param appendLate an append fails with an unknown result and is applied later, if its condition
 *     still holds
 * @param readStale a read that is allowed to be stale returns an earlier state
 * @param storeSlow a call of the store takes seconds
 * @param requestLost the connection breaks during the request
 * @param answerLost the connection breaks before the response is complete
 * @param requestLate the request is delayed, and the caller may give up before it arrives
 * @param streamBreaks a stream of changes breaks within seconds of its start
 */
public record FaultRates(
        double storeRefuses,
        double appendLost,
        double appendApplied,
        double appendLate,
        double readStale,
        double storeSlow,
        double requestLost,
        double answerLost,
        double requestLate,
        double streamBreaks) {
    public static final FaultRates CALM = new FaultRates(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /**
     * Random rates. In one run, some faults are frequent and others absent, which finds more
     * defects than rare faults of all kinds.
     */
    public static FaultRates random(RandomGenerator random) {
        return new FaultRates(
                share(random, 0.05),
                share(random, 0.2),
                share(random, 0.2),
                share(random, 0.2),
                share(random, 1),
                share(random, 0.05),
                share(random, 0.1),
                share(random, 0.1),
                share(random, 0.1),
                share(random, 1));
    }

    private static double share(RandomGenerator random, double most) {
        return random.nextInt(3) == 0 ? 0 : most * random.nextDouble() * random.nextDouble();
    }

    /** The delay of an ordinary store call or network packet. */
    public static Duration usualDelay(RandomGenerator random) {
        long micros = random.nextInt(10) == 0 ? 30_000 : 1_500;
        return Duration.ofNanos(1 + random.nextLong(micros * 1_000));
    }

    /** The delay of a slow call: 0.5 to 6.5 seconds. */
    public static Duration longDelay(RandomGenerator random) {
        return Duration.ofMillis(500 + random.nextLong(6_000));
    }
}
