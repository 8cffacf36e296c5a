package io.culver.perf.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Evaluates a formula as Capacity writes it. A name is one letter, or a word in backticks. Factors
 * that stand side by side are multiplied. Results are in octets, seconds and dollars.
 */
final class Formula {
    private static final Map<String, Double> UNITS =
            Map.of("ms", 1e-3, "KiB", 1024.0, "MiB", 1048576.0, "MB", 1e6, "GB", 1e9, "TB", 1e12);
    private static final Pattern NUMBER =
            Pattern.compile("\\$?(\\d[\\d,.]*)(?: (" + String.join("|", UNITS.keySet()) + "))?");
    private static final Pattern TOKEN = Pattern.compile(NUMBER.pattern() + "|`[^`]+`|\\S");
    private static final String END = "the end";
    private static final Set<String> AFTER_PRODUCT = Set.of("+", "−", ")", "⌉", END);

    private final Deque<String> tokens = new ArrayDeque<>();
    private final ToDoubleFunction<String> names;

    private Formula(String text, ToDoubleFunction<String> names) {
        TOKEN.matcher(text).results().map(MatchResult::group).forEach(tokens::add);
        tokens.add(END);
        this.names = names;
    }

    static double value(String text, ToDoubleFunction<String> names) {
        return new Formula(text, names).sumUpTo(END);
    }

    private double sumUpTo(String end) {
        double sum = product();
        while (!skips(end)) {
            if (skips("+")) {
                sum += product();
            } else if (skips("−")) {
                sum -= product();
            } else {
                throw new IllegalArgumentException("expected " + end + " before " + tokens);
            }
        }
        return sum;
    }

    private double product() {
        double product = factor();
        while (!AFTER_PRODUCT.contains(tokens.getFirst())) {
            if (skips("÷")) {
                product /= factor();
            } else {
                var _ = skips("×");
                product *= factor();
            }
        }
        return product;
    }

    private double factor() {
        if (skips("(")) {
            return sumUpTo(")");
        }
        if (skips("⌈")) {
            return Math.ceil(sumUpTo("⌉"));
        }
        String token = tokens.removeFirst();
        var number = NUMBER.matcher(token);
        if (!number.matches()) {
            return names.applyAsDouble(token.replace("`", ""));
        }
        double unit = UNITS.getOrDefault(String.valueOf(number.group(2)), 1.0);
        return Double.parseDouble(number.group(1).replace(",", "")) * unit;
    }

    private boolean skips(String token) {
        return tokens.getFirst().equals(token) && tokens.remove(token);
    }
}
