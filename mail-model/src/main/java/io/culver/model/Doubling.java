package io.culver.model;

import java.time.Duration;

/** Pauses that begin with {@code first}, and double with each failure up to {@code longest}. */
public record Doubling(Duration first, Duration longest) {
    /** The pause after this many failures in a row; the first one for fewer than two. */
    public Duration after(long failures) {
        Duration pause = first;
        for (long i = 1; i < failures && pause.compareTo(longest) < 0; i++) {
            pause = pause.multipliedBy(2);
        }
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
