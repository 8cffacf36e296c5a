package io.culver.perf.day;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * How often each command occurs, relative to the others.
 *
 * @param weights for {@link #busiestSecond}, the number a day for each account
 */
public record Mix(Map<Command, Integer> weights) {
    /** The assumptions of {@code docs/reference/capacity.md}. */
    public static final Mix PROVIDER =
            new Mix(
                    Map.of(
                            Command.DELIVERY, 30,
                            Command.STORE, 90,
                            Command.SELECT, 50,
                            Command.STATUS, 100,
                            Command.FETCH_PAGE, 100,
                            Command.FETCH_MESSAGE, 100,
                            Command.NOOP, 150,
                            Command.SEARCH, 2,
                            Command.LOGIN, 10));

    /** The busiest second, relative to the day's mean. */
    private static final int PEAK = 4;

    private static final double SECONDS_IN_DAY = 86_400;

    public Mix {
        weights.forEach((command, weight) -> {
            if (!command.isPlanned() || weight < 1) {
                throw new IllegalArgumentException("cannot plan " + weight + " of " + command);
            }
        });
        if (weights.isEmpty()) {
            throw new IllegalArgumentException("a mix needs a command");
        }
        weights = Collections.unmodifiableMap(new EnumMap<>(weights));
    }

    public static Mix only(Command command) {
        return new Mix(Map.of(command, 1));
    }

    public Mix without(Command command) {
        var rest = new EnumMap<>(weights);
        rest.remove(command);
        return new Mix(rest);
    }

    /** The commands of that many accounts in the busiest second of a day. */
    public double busiestSecond(int accounts) {
        return (double) accounts * total() * PEAK / SECONDS_IN_DAY;
    }

    Command draw(RandomGenerator random) {
        int rest = random.nextInt(total());
        for (Map.Entry<Command, Integer> one : weights.entrySet()) {
            rest -= one.getValue();
            if (rest < 0) {
                return one.getKey();
            }
        }
        throw new IllegalStateException("the weights do not add up");
    }

    private int total() {
        return weights.values().stream().mapToInt(Integer::intValue).sum();
    }
}
