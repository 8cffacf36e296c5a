package io.culver.imap.base.fetch;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.FetchItem;
import io.culver.mime.DecodedPart;
import io.culver.mime.TransferEncoding;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Span;
import io.culver.runtime.memory.HeapShare;
import org.jspecify.annotations.Nullable;

/**
 * Caches attributes of messages in the form in which FETCH writes them. The content of a message
 * never changes, so that entries need no invalidation. Thread-safe; its memory is bounded.
 */
final class FetchCache {

    /** Estimated heap per entry, in addition to its name and text. */
    private static final int OVERHEAD = 200;

    private final Cache<Key, byte[]> texts;

    private final Cache<PartKey, DecodedPart> parts =
            Caffeine.newBuilder()
                    .maximumWeight(HeapShare.DECODED_PARTS.size().octets())
                    .weigher((PartKey _, DecodedPart part) -> part.weight())
                    .executor(Runnable::run)
                    .build();

    FetchCache(DataSize size) {
        texts =
                Caffeine.newBuilder()
                        .maximumWeight(size.octets())
                        .weigher(FetchCache::weight)
                        .executor(Runnable::run) // to wake a thread takes longer than to evict
                        .build();
    }

    /**
     * @param name the attribute as the client requested it: {@link FetchItem.Attribute#cacheKey}
     * @param isUtf8 whether the text may contain UTF-8
     */
    record Key(AccountId account, EmailId email, String name, boolean isUtf8) {}

    private record PartKey(
            AccountId account, EmailId email, TransferEncoding encoding, Span body) {}

    /** Only large parts are kept: the others take no time to decode again. */
    DecodedPart part(AccountId account, EmailId email, TransferEncoding encoding, Span body) {
        return encoding == TransferEncoding.IDENTITY || body.length() < FrontendLimits.OUTPUT_WINDOW
                ? new DecodedPart(encoding, body)
                : parts.get(
                        new PartKey(account, email, encoding, body),
                        _ -> new DecodedPart(encoding, body));
    }

    /** Counts the name for each entry, though entries of one command share it. */
    private static int weight(Key key, byte[] text) {
        return OVERHEAD + key.name.length() + text.length;
    }

    /** Null if it is not cached: this is called for each attribute, too often for an Optional. */
    byte @Nullable [] find(Key key) {
        return texts.getIfPresent(key);
    }

    /** Caches the text, unless it or the name is too long. */
    void put(Key key, byte[] text) {
        if (text.length <= FrontendLimits.FETCH_CACHE_ITEM
                && key.name.length() <= FrontendLimits.FETCH_CACHE_KEY) {
            texts.put(key, text);
        }
    }

    /** Remembers a request, and returns whether it was remembered already. */
    boolean isRepeated(Key request) {
        return texts.asMap().putIfAbsent(request, new byte[0]) != null;
    }

    /** Evicts entries above the maximum size now instead of soon. For tests. */
    void cleanUp() {
        texts.cleanUp();
    }
}
