package io.culver.mime.text;

import io.culver.mime.MimeLimits;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Collects the texts of a message within {@link MimeLimits#SEARCHED_CHARS_MAX}, which goes first to
 * what people read.
 */
final class BodyBudget {
    /** Each gets what those before it leave. */
    enum Rank {
        NAME,
        BODY,
        ATTACHED
    }

    /** So that endless names cannot hide the body. */
    private static final int FOR_NAMES = MimeLimits.SEARCHED_CHARS_MAX / 2;

    private record Text(Rank rank, String text) {}

    private final List<Text> texts = new ArrayList<>();
    private final Map<Rank, Integer> used = new EnumMap<>(Rank.class);

    /**
     * How many more characters of this rank can be kept, unless later texts of a higher one
     * displace them.
     */
    int left(Rank rank) {
        return Math.max(0, share(rank) - used.getOrDefault(rank, 0));
    }

    private int share(Rank rank) {
        int names = used.getOrDefault(Rank.NAME, 0);
        return switch (rank) {
            case NAME -> FOR_NAMES;
            case BODY -> MimeLimits.SEARCHED_CHARS_MAX - names;
            case ATTACHED ->
                    Math.max(
                            0,
                            MimeLimits.SEARCHED_CHARS_MAX
                                    - names
                                    - used.getOrDefault(Rank.BODY, 0));
        };
    }

    void add(Rank rank, String text) {
        String cut = text.substring(0, Math.min(text.length(), left(rank)));
        used.merge(rank, cut.length(), Integer::sum);
        texts.add(new Text(rank, cut));
    }

    /** In the order in which they were added. */
    Stream<String> texts() {
        Map<Rank, Integer> given = new EnumMap<>(Rank.class);
        List<String> kept = new ArrayList<>();
        for (Text it : texts) {
            int length =
                    Math.min(it.text.length(), share(it.rank) - given.getOrDefault(it.rank, 0));
            given.merge(it.rank, length, Integer::sum);
            kept.add(it.text.substring(0, length));
        }
        return kept.stream().filter(it -> !it.isEmpty());
    }
}
