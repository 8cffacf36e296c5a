package io.culver.node.feature.jmap.push;

import io.culver.node.feature.webhook.feed.EventCaller;
import java.time.Instant;

/** When one push is tried next. For one thread. */
final class PushAttempts {
    private Instant due = Instant.MIN;
    private int refusals;

    /** Whether the push service no longer knows the subscription. RFC 8030 §7.3 */
    static boolean isGone(EventCaller.Refusal refusal) {
        return refusal.hasStatus(404) || refusal.hasStatus(410);
    }

    boolean isDue(Instant now) {
        return !due.isAfter(now);
    }

    /** Returns false if this was the last attempt. */
    boolean retryAfter(EventCaller.Refusal refusal, Instant now) {
        long pause =
                Math.clamp(
                        refusal.retryAfter().toSeconds(),
                        PushLimits.FIRST_PAUSE.toSeconds() << refusals,
                        PushLimits.LONGEST_PAUSE.toSeconds());
        due = now.plusSeconds(pause);
        refusals++;
        return refusals < PushLimits.ATTEMPTS;
    }
}
