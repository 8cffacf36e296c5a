package io.culver.perf.report;

import java.util.Locale;

/** Formats figures with their unit and spread. */
public final class FigureFormat {
    /** With fewer samples, the 99th percentile is the largest one. */
    private static final int ENOUGH_FOR_P99 = 100;

    private FigureFormat() {}

    static String of(Samples samples, Quantity quantity) {
        Unit unit = quantity.unit();
        String median = number(samples.median()) + " " + unit.symbol();
        if (samples.count() == 1) {
            return median + " (once)";
        }
        return median + " (" + spread(samples, unit) + ", n = " + samples.count() + ")";
    }

    private static String spread(Samples samples, Unit unit) {
        if (unit.isMoreBetter()) {
            return "least " + number(samples.min());
        }
        return samples.count() >= ENOUGH_FOR_P99
                ? "p99 " + number(samples.percentile(0.99))
                : "most " + number(samples.max());
    }

    static String of(Target target, Unit unit) {
        return switch (target) {
            case Target.AtMost(double bound) -> "≤ " + number(bound) + " " + unit.symbol();
            case Target.AtLeast(double bound) -> "≥ " + number(bound) + " " + unit.symbol();
            case Target.TimesBest(double factor) -> "≥ " + number(factor) + "× the best peer";
            case Target.Beside(String server, double factor) ->
                    "≥ " + number(factor) + "× " + server;
        };
    }

    /** How many times better our server is, in the median of all rounds, with their spread. */
    static String ofRatio(Samples better) {
        if (better.min() <= 0 || !Double.isFinite(better.max())) {
            return ""; // a difference may be negative, and a count zero
        }
        boolean isBetter = better.median() >= 1;
        double least = isBetter ? better.min() : 1 / better.max();
        double most = isBetter ? better.max() : 1 / better.min();
        String median =
                isBetter
                        ? number(better.median()) + "× better"
                        : number(1 / better.median()) + "× worse";
        if (better.count() == 1) {
            return median;
        }
        String spread = number(least) + " to " + number(most);
        return median + " (" + spread + " in " + better.count() + " rounds)";
    }

    /** At least three digits. */
    public static String number(double value) {
        double size = Math.abs(value);
        int decimals = size >= 100 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
