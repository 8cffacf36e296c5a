package io.culver.node.feature.spam;

import java.time.Instant;

/** The lesson of an account at which the filter fails. One sender uses it at a time. */
final class FailingLesson {
    private final Lesson lesson;
    private final Instant since;
    private long acceptedBefore;
    private int strikes;

    FailingLesson(Lesson lesson, Instant since) {
        this.lesson = lesson;
        this.since = since;
    }

    boolean is(Lesson other) {
        return lesson.equals(other);
    }

    /**
     * Counts a failure.
     *
     * @param accepted the number of lessons that the filter has answered on this node
     */
    void failed(Instant now, long accepted) {
        if (isSuspect(now) && accepted > acceptedBefore) {
            strikes++;
        }
        acceptedBefore = accepted;
    }

    /** Whether it has failed for long. */
    boolean isSuspect(Instant now) {
        return since.isBefore(now.minus(SpamLimits.SUSPECTED_AFTER));
    }

    /** Whether it keeps failing while the filter answers others. */
    boolean isHopeless() {
        return strikes >= SpamLimits.STRIKES;
    }
}
