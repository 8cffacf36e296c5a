package io.culver.http.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import java.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Limits the calls of each token or address, with a burst of one second's calls. Thread-safe. */
public final class CallRates {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final int perSecond;
    private final LongSupplier nanos;
    private final Cache<String, TokenBucket> buckets =
            Caffeine.newBuilder()
                    .maximumSize(HttpLimits.COUNTED)
                    .expireAfterAccess(Duration.ofHours(1))
                    .build();

    public CallRates(int perSecond, Clock clock) {
        this.perSecond = perSecond;
        this.nanos = Clocks.nanos(clock);
    }

    public int perSecond() {
        return perSecond;
    }

    /** Counts a call. Returns false, and does not count it, if it is one too many. */
    public boolean take(String key) {
        return buckets.get(
                        shortened(key), _ -> new TokenBucket(perSecond, SECOND, perSecond, nanos))
                .tryTake(1);
    }

    /** Whether {@link #take} would return false. */
    public boolean isSpent(String key) {
        TokenBucket calls = buckets.getIfPresent(shortened(key));
        return calls != null && calls.available() < 1;
    }

    /** Whether it has made a call within the last hour, and was not forgotten. */
    public boolean isKnown(String key) {
        return buckets.getIfPresent(shortened(key)) != null;
    }

    public void forget(String key) {
        buckets.invalidate(shortened(key));
    }

    /** The end of a token is its secret. */
    private static String shortened(String key) {
        return key.substring(Math.max(0, key.length() - 64));
    }
}
