package io.culver.node.frame.walk.job;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * What a job reports. With neither counts nor a note, it is a sign of life.
 *
 * @param counts the totals so far; each job defines their order
 */
public record News(List<Long> counts, Optional<String> note) {
    public static final News NONE = new News(List.of(), Optional.empty());

    public News {
        counts = List.copyOf(counts);
    }

    public static News counted(long... counts) {
        return new News(LongStream.of(counts).boxed().toList(), Optional.empty());
    }

    public static News noted(String note) {
        return new News(List.of(), Optional.of(note));
    }

    /** Zero if there is no such count. */
    public long count(int index) {
        return index < counts.size() ? counts.get(index) : 0;
    }
}
