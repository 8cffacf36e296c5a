package io.culver.mime.text;

import io.culver.mime.MimeLimits;
import io.culver.model.BodyPart;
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
        /** A plain body that nobody has typed, such as a log or the text of a pasted picture. */
        LONG_BODY,
        SMALL_FILE,
        FILE;

        private static final int SMALL_OCTETS = 64 << 10;

        static Rank of(BodyPart part) {
            long octets = part.body().length();
            if (!(part instanceof BodyPart.Leaf) || LongHtml.is(part)) {
                return BODY;
            }
            if (TextSpans.isAttached(part.fields())) {
                return octets <= SMALL_OCTETS ? SMALL_FILE : FILE;
            }
            return octets > MimeLimits.SEARCHED_CHARS_MAX ? LONG_BODY : BODY;
        }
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
        int share = rank == Rank.NAME ? FOR_NAMES : MimeLimits.SEARCHED_CHARS_MAX;
        for (Map.Entry<Rank, Integer> it : used.entrySet()) {
            share -= it.getKey().compareTo(rank) < 0 ? it.getValue() : 0;
        }
        return Math.max(0, share);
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
