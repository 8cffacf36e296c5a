package io.culver.lmtp.filter;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The automatic replies that this process has begun lately. They keep a sender from getting several
 * while the account cannot remember one. Thread-safe.
 */
final class RecentReplies {
    /** MTAs wait no longer for a delivery. Later ones find the reply in the account. */
    private static final Duration KEPT = Duration.ofMinutes(10);

    /** Replies that are kept, at about 200 octets each; the oldest are forgotten. */
    private static final int MAX = 10_000;

    private final SequencedMap<String, Instant> expiries = new LinkedHashMap<>();

    /** Records a reply. Returns false if there was one with this key within the interval. */
    synchronized boolean begin(String key, Duration interval, Instant now) {
        if (expiries.getOrDefault(key, now).isAfter(now)) {
            return false;
        }
        expiries.putLast(key, now.plus(interval.compareTo(KEPT) < 0 ? interval : KEPT));
        if (expiries.size() > MAX) {
            expiries.pollFirstEntry();
        }
        return true;
    }

    synchronized void forget(String key) {
        expiries.remove(key);
    }
}
