package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.text.Words;
import io.culver.node.admin.figures.Hour;
import io.culver.node.admin.figures.ShowFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * One figure with its last 24 hours. The axis begins at zero.
 *
 * @param title the key of its text
 * @param isLevel whether it is drawn as a line, and not as bars
 * @param bars none for an hour that was not measured
 */
public record Chart(String title, String figure, Content note, boolean isLevel, List<Bar> bars) {
    /** Of the highest bar, in the units of the picture. */
    public static final int HEIGHT = 48;

    /** The hours are counted from the left. */
    public record Bar(int hour, int height, String text) {}

    static List<Chart> allOf(ShowFigures.Figures figures, Words words) {
        List<Hour> hours = figures.hours();
        var connections = new Series(hours, Hour::connections, words::number, words);
        var deliveries = new Series(hours, Hour::deliveries, words::number, words);
        return List.of(
                new Series(hours, Hour::accounts, words::number, words).level("accounts.title"),
                new Series(hours, Hour::storage, words::size, words).level("usage.storage"),
                new Chart(
                        "chart.connections",
                        words.number(figures.connections()),
                        words.say("chart.peak", connections.most()),
                        false,
                        connections.bars()),
                new Chart(
                        "chart.deliveries",
                        words.number(deliveries.known().sum()),
                        words.say("chart.hourly", deliveries.most()),
                        false,
                        deliveries.bars()));
    }

    private record Series(
            List<Hour> hours,
            Function<Hour, Optional<Long>> value,
            LongFunction<String> format,
            Words words) {
        LongStream known() {
            return hours.stream()
                    .flatMap(it -> value.apply(it).stream())
                    .mapToLong(Long::longValue);
        }

        long most() {
            return known().max().orElse(0);
        }

        Chart level(String title) {
            Optional<Long> now = value.apply(hours.getLast());
            Content note = now.map(this::change).orElse(words.say("chart.uncounted"));
            return new Chart(title, now.map(format::apply).orElse("–"), note, true, bars());
        }

        private Content change(long now) {
            long change = now - known().findFirst().orElseThrow();
            if (change == 0) {
                return words.say(known().count() == 1 ? "chart.first" : "chart.unchanged");
            }
            return words.say(
                    change > 0 ? "chart.more" : "chart.less", format.apply(Math.abs(change)));
        }

        List<Bar> bars() {
            long most = Math.max(1, most());
            List<Bar> bars = new ArrayList<>();
            for (int i = 0; i < hours.size(); i++) {
                Hour hour = hours.get(i);
                Optional<Long> amount = value.apply(hour);
                if (amount.isPresent()) {
                    int height = (int) Math.ceil((double) amount.get() / most * HEIGHT);
                    bars.add(
                            new Bar(
                                    i,
                                    height,
                                    words.time(hour.begin()) + ": " + format.apply(amount.get())));
                }
            }
            return bars;
        }
    }
}
