package io.culver.perf.report;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;

/** A target of a quantity. */
public sealed interface Target {
    record AtMost(double bound) implements Target {}

    record AtLeast(double bound) implements Target {}

    /**
     * A multiple of the best other server's speed.
     *
     * @param factor 1 for equal speed, 2 for half of the time or for twice the rate
     */
    record TimesBest(double factor) implements Target {}

    /** A multiple of the speed of the server with this name. */
    record Beside(String server, double factor) implements Target {}

    static Target atMost(double bound) {
        return new AtMost(bound);
    }

    static Target atLeast(double bound) {
        return new AtLeast(bound);
    }

    static Target timesBest(double factor) {
        return new TimesBest(factor);
    }

    static Target beside(String server, double factor) {
        return new Beside(server, factor);
    }

    /**
     * Whether the target is reached; empty if there is no other server to compare with.
     *
     * @param timesBest how many times better the value is than that of the best other server
     * @param timesBetter the same for a server with a name
     */
    default Optional<Boolean> isReached(
            double value,
            OptionalDouble timesBest,
            Function<String, Optional<Double>> timesBetter) {
        return switch (this) {
            case AtMost(double bound) -> Optional.of(value <= bound);
            case AtLeast(double bound) -> Optional.of(value >= bound);
            case Beside(String server, double factor) ->
                    timesBetter.apply(server).map(it -> it >= factor);
            case TimesBest(double factor) ->
                    timesBest.isPresent()
                            ? Optional.of(timesBest.getAsDouble() >= factor)
                            : Optional.empty();
        };
    }
}
