package io.culver.mailbox.heartbeat;

import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.model.Octets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The value of a store's heartbeat. Times are seconds since 1970.
 *
 * @param count grows with each renewal, so a lower one shows that the store has gone back
 * @param time of the renewal, by the clock of the node that made it
 * @param age seconds that grow with the clock, also in a gap, and of which a wrong clock wastes few
 * @param countedUpTo the end of the last long gap that has counted in full
 * @param gap the age after the last gap; zero if there was none
 */
record Beat(long count, long time, long age, long countedUpTo, long gap) {
    static final Beat FORGOTTEN = new Beat(0, 0, 0, 0, 0);

    static Beat first(Instant now) {
        long age = Duration.between(LifeLimits.EPOCH, now).toSeconds();
        return new Beat(
                0,
                now.getEpochSecond(),
                Math.clamp(age, 0, HeartbeatLimits.HIGHEST_START.toSeconds()),
                0,
                0);
    }

    /** Negative if that is before this beat. */
    Duration until(Instant now) {
        return Duration.ofSeconds(now.getEpochSecond() - time);
    }

    /** The next beat, without a gap. Steps back count, too, as the clocks of nodes differ. */
    Beat next(Instant now) {
        Duration step = until(now);
        boolean isJump = step.abs().compareTo(HeartbeatLimits.GAP) > 0;
        long passed = (isJump ? HeartbeatLimits.PERIOD : step).toSeconds();
        return new Beat(count + 1, now.getEpochSecond(), age + passed, countedUpTo, gap);
    }

    /** The first beat after a gap. A clock that jumps ahead again and again counts only once. */
    Beat afterGap(Instant now) {
        long end = now.getEpochSecond();
        long bounded = Heartbeat.bounded(end - time);
        long uncounted = end - Math.max(time, countedUpTo);
        boolean countsInFull =
                uncounted > bounded && end - time <= HeartbeatLimits.LONGEST_STEP.toSeconds();
        long later = Math.max(age + (countsInFull ? uncounted : bounded), gap + 1);
        return new Beat(count + 1, end, later, countsInFull ? end : countedUpTo, later);
    }

    /** This beat with the gap of another store, unless its own is later. */
    Beat inheriting(long other) {
        return other > gap
                ? new Beat(count + 1, time, Math.max(age, other), countedUpTo, other)
                : this;
    }

    Octets encode() {
        String text =
                "count=%s time=%s age=%s counted=%s gap=%s"
                        .formatted(count, time, age, countedUpTo, gap);
        return Octets.ofAscii(text);
    }

    /** Absent if the value is damaged. Ignores the fields of later versions. */
    static Optional<Beat> decode(Octets value) {
        Map<String, String> fields = new HashMap<>();
        for (String it : value.ascii().split(" ", -1)) {
            int sign = it.indexOf('=');
            fields.put(it.substring(0, Math.max(sign, 0)), it.substring(sign + 1));
        }
        try {
            return Optional.of(
                    new Beat(
                            Long.parseLong(fields.getOrDefault("count", "")),
                            Long.parseLong(fields.getOrDefault("time", "")),
                            Long.parseLong(fields.getOrDefault("age", "")),
                            Long.parseLong(fields.getOrDefault("counted", "")),
                            Long.parseLong(fields.getOrDefault("gap", ""))));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }
}
