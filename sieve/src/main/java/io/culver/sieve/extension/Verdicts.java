package io.culver.sieve.extension;

import io.culver.sieve.delivery.Environment;
import io.culver.sieve.language.Run;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what scanners have written into the header, as a number from 0 for clean to 1 for certain;
 * empty if the message was not tested.
 *
 * <p>Some scanners put their field first, others last, and the sender may have added one, too. So
 * the worst of all fields counts: a forged one cannot improve the verdict. RFC 5235 §4
 */
final class Verdicts {
    /**
     * Such as {@code Yes, score=7.1 required=5.0}, {@code default: False [7.10 / 15.00]} or {@code
     * 7.1}.
     */
    private static final Pattern SCORE =
            Pattern.compile("(?i)(?:^|\\b(?:score|hits)=|\\[)([-+]?[0-9]{1,9}(?:\\.[0-9]{1,9})?)");

    private static final Pattern WORD = Pattern.compile("[A-Za-z]{0,20}");

    /** The verdict below which {@code spamtest} is 1. */
    private static final double CLEAN = 1.0 / 9;

    private Verdicts() {}

    static Optional<Double> spam(Run run) {
        Environment.Scanners scanners = run.delivery().environment().scanners();
        return worst(run, scanners.spamField(), value -> spam(value, scanners.spamScoreMax()));
    }

    private static Optional<Double> spam(String value, double scoreMax) {
        Matcher score = SCORE.matcher(value);
        if (score.find()) {
            return Optional.of(Math.clamp(Double.parseDouble(score.group(1)) / scoreMax, 0.0, 1.0));
        }
        return switch (firstWord(value)) {
            case "no", "false" -> Optional.of(0.0);
            case "yes", "true" -> Optional.of(1.0);
            default -> Optional.empty();
        };
    }

    static Optional<Double> virus(Run run) {
        return worst(run, run.delivery().environment().scanners().virusField(), Verdicts::virus);
    }

    /** The five levels of RFC 5235 §3.3. */
    private static Optional<Double> virus(String value) {
        return switch (firstWord(value)) {
            case "clean", "no" -> Optional.of(0.0);
            case "replaced" -> Optional.of(0.25);
            case "cured" -> Optional.of(0.5);
            case "suspicious" -> Optional.of(0.75);
            case "infected", "yes" -> Optional.of(1.0);
            default -> Optional.empty();
        };
    }

    private static String firstWord(String value) {
        Matcher word = WORD.matcher(value);
        return word.lookingAt() ? word.group().toLowerCase(Locale.ROOT) : "";
    }

    private static Optional<Double> worst(
            Run run, String name, Function<String, Optional<Double>> verdict) {
        List<Optional<Double>> all =
                run.header().all(run, name).stream()
                        .map(field -> verdict.apply(field.value().octets()))
                        .toList();
        // The real field may report a failed scan, or lie beyond what was read of the header.
        return all.stream()
                .flatMap(Optional::stream)
                .max(Double::compare)
                .filter(it ->
                        it >= CLEAN
                                || !(all.contains(Optional.<Double>empty())
                                        || run.header().isCut(run)));
    }
}
