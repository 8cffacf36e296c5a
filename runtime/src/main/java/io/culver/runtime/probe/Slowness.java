package io.culver.runtime.probe;

import java.time.Duration;
import java.util.Collection;
import java.util.function.Predicate;

/** What the delay of a probe means. A probe costs a sound node about a millisecond. */
public final class Slowness {
    /** The time between two probes, and between two decisions. */
    public static final Duration TICK = Duration.ofSeconds(1);

    /** Below this delay, moving the work would cost users more than it saves. */
    public static final Duration NOTICEABLE = Duration.ofMillis(200);

    /** From this delay on, a node is slow whatever the others are. */
    private static final Duration SLOW = Duration.ofMillis(500);

    /** From this delay on, commands fail: they need several round trips within ten seconds. */
    private static final Duration FAILING = Duration.ofSeconds(3);

    private static final int FAR = 10;

    private Slowness() {}

    public static boolean isSound(Duration delay) {
        return delay.compareTo(SLOW) < 0;
    }

    public static boolean isFailing(Duration delay) {
        return delay.compareTo(FAILING) >= 0;
    }

    /** Whether at least half of these nodes are sound. */
    public static boolean areHalfSound(Collection<Duration> all) {
        return areHalf(all, Slowness::isSound);
    }

    /**
     * Whether at least half of all nodes are sound, and far faster than this one.
     *
     * @param all includes the node itself
     */
    public static boolean isFarSlower(Duration delay, Collection<Duration> all) {
        if (isFailing(delay)) {
            return areHalfSound(all);
        }
        return delay.compareTo(NOTICEABLE) >= 0
                && areHalf(all, it -> it.multipliedBy(FAR).compareTo(delay) <= 0);
    }

    static <T> boolean areHalf(Collection<T> all, Predicate<T> condition) {
        return 2 * all.stream().filter(condition).count() >= all.size();
    }
}
