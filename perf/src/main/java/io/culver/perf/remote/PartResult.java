package io.culver.perf.remote;

import io.culver.perf.day.Deliveries;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Times;
import java.util.List;

/**
 * What one part has measured.
 *
 * @param setting the same in all parts of a run
 * @param machine where the part ran, and how busy it was
 * @param figures the times after the warm-up, and all incidents from the first connection on
 */
record PartResult(
        Part part,
        String setting,
        String machine,
        Figures figures,
        Deliveries deliveries,
        List<Step> steps) {
    PartResult {
        steps = List.copyOf(steps);
    }

    /**
     * An interval of the timed load.
     *
     * @param begin in seconds since 1970, a multiple of {@code seconds}: steps of all parts match
     */
    record Step(long begin, int seconds, Times commands, Times notices, long failures) {
        Step plus(Step other) {
            return new Step(
                    begin,
                    seconds,
                    commands.plus(other.commands),
                    notices.plus(other.notices),
                    failures + other.failures);
        }
    }
}
