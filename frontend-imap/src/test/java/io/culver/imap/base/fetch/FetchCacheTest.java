package io.culver.imap.base.fetch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.FrontendLimits;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What the cache contains, and its limits. */
class FetchCacheTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 1));
    private static final byte[] TEXT = {'x'};

    private final FetchCache cache = new FetchCache(DataSize.ofMebibytes(1));

    @Test
    void findsTextsByTheirWholeKey() {
        var key = new FetchCache.Key(ACCOUNT, new EmailId(1), "ENVELOPE", false);
        cache.put(key, TEXT);
        assertArrayEquals(TEXT, cache.find(key));
        var other = new AccountId(new UUID(1, 2));
        assertNull(cache.find(new FetchCache.Key(other, new EmailId(1), "ENVELOPE", false)));
        assertNull(cache.find(new FetchCache.Key(ACCOUNT, new EmailId(2), "ENVELOPE", false)));
        assertNull(cache.find(new FetchCache.Key(ACCOUNT, new EmailId(1), "BODY", false)));
        assertNull(cache.find(new FetchCache.Key(ACCOUNT, new EmailId(1), "ENVELOPE", true)));
    }

    @Test
    void evictsTextsAboveItsSize() {
        byte[] text = new byte[1024];
        LongStream.rangeClosed(1, 10_000).forEach(id -> cache.put(key(id, "ENVELOPE"), text));
        cache.cleanUp();
        long found =
                LongStream.rangeClosed(1, 10_000)
                        .filter(id -> cache.find(key(id, "ENVELOPE")) != null)
                        .count();
        assertTrue(found < 1024 && found > 100, () -> found + " texts of 1 KiB in 1 MiB");
    }

    @Test
    void ignoresLongTextsAndNames() {
        cache.put(key(1, "ENVELOPE"), new byte[FrontendLimits.FETCH_CACHE_ITEM]);
        cache.put(key(2, "ENVELOPE"), new byte[FrontendLimits.FETCH_CACHE_ITEM + 1]);
        cache.put(key(3, "q".repeat(FrontendLimits.FETCH_CACHE_KEY)), TEXT);
        cache.put(key(3, "q".repeat(FrontendLimits.FETCH_CACHE_KEY + 1)), TEXT);
        assertNotNull(cache.find(key(1, "ENVELOPE")));
        assertNull(cache.find(key(2, "ENVELOPE")));
        assertNotNull(cache.find(key(3, "q".repeat(FrontendLimits.FETCH_CACHE_KEY))));
        assertNull(cache.find(key(3, "q".repeat(FrontendLimits.FETCH_CACHE_KEY + 1))));
    }

    @Test
    void knowsARequestFromItsSecondTimeOn() {
        assertFalse(cache.isRepeated(key(1, "*")));
        assertTrue(cache.isRepeated(key(1, "*")));
        assertFalse(cache.isRepeated(key(2, "*")));
    }

    private static FetchCache.Key key(long email, String name) {
        return new FetchCache.Key(ACCOUNT, new EmailId(email), name, false);
    }
}
