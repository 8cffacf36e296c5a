package io.culver.http.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;

/** Limits the calls of each token or address, with a burst of one second's calls. Thread-safe. */
public final class CallRates {
    private static final Duration BURST = Duration.ofSeconds(1);

    private final int perSecond;
    private final Duration interval;
    private final Clock clock;

    /** The time up to which each has used its calls. */
    private final Cache<String, AtomicReference<Instant>> used =
            Caffeine.newBuilder()
                    .maximumSize(HttpLimits.COUNTED)
                    .expireAfterAccess(Duration.ofHours(1))
                    .build();

    public CallRates(int perSecond, Clock clock) {
        this.perSecond = perSecond;
        this.interval = BURST.dividedBy(perSecond);
        this.clock = Clocks.monotonic(clock);
    }

    public int perSecond() {
        return perSecond;
    }

    /** Counts a call. Returns false, and does not count it, if it is one too many. */
    public boolean take(String key) {
        Instant now = clock.instant();
        Instant before =
                used.get(shortened(key), _ -> new AtomicReference<>(now))
                        .getAndUpdate(it ->
                                isSpent(it, now)
                                        ? it
                                        : (it.isBefore(now) ? now : it).plus(interval));
        return !isSpent(before, now);
    }

    /** Whether {@link #take} would return false. */
    public boolean isSpent(String key) {
        AtomicReference<Instant> time = used.getIfPresent(shortened(key));
        return time != null && isSpent(time.get(), clock.instant());
    }

    private boolean isSpent(Instant usedUntil, Instant now) {
        return usedUntil.plus(interval).isAfter(now.plus(BURST));
    }

    /** Whether it has made a call within the last hour, and was not forgotten. */
    public boolean isKnown(String key) {
        return used.getIfPresent(shortened(key)) != null;
    }

    public void forget(String key) {
        used.invalidate(shortened(key));
    }

    /** The end of a token is its secret. */
    private static String shortened(String key) {
        return key.substring(Math.max(0, key.length() - 64));
    }
}
