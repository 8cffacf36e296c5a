package io.culver.imap.base.fetch;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.FetchItem;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the attributes of messages, one message at a time, from {@link FetchCache} where possible.
 * An attribute can be cached if it depends on the content alone, as ENVELOPE does and FLAGS does
 * not.
 */
final class CachedAttributes {

    /** Stands for an attribute that is not cached; no cached text is empty. */
    private static final byte[] NOT_CACHED = {};

    private final List<FetchItem.Attribute> attributes;

    /** The cache key of each attribute; empty for those that cannot be cached. */
    private final List<String> cacheKeys;

    /** Whether the cache can replace all metadata that the attributes need. */
    private final boolean isCacheable;

    private final AccountId account;
    private final boolean isUtf8;
    private final FetchCache cache;
    private final ByteArrayOutputStream octets = new ByteArrayOutputStream();
    private final ResponseWriter writer;

    /** The cached text of each attribute of the current message, or {@link #NOT_CACHED}. */
    private final byte[][] current;

    private boolean isFilled = true;

    CachedAttributes(
            List<FetchItem.Attribute> attributes,
            AccountId account,
            boolean isUtf8,
            FetchCache cache) {
        this.attributes = attributes;
        this.cacheKeys = attributes.stream().map(FetchItem.Attribute::cacheKey).toList();
        this.isCacheable =
                attributes.stream()
                        .allMatch(it -> it.needs().isEmpty() || !it.cacheKey().isEmpty());
        this.account = account;
        this.isUtf8 = isUtf8;
        this.cache = cache;
        this.writer = new ResponseWriter(octets::writeBytes, isUtf8);
        this.current = new byte[attributes.size()][];
    }

    /**
     * Whether the attributes of this content can be written without its metadata. The cache may
     * evict entries at any time.
     */
    boolean areCached(EmailId email) {
        if (!isCacheable) {
            return false;
        }
        for (String name : cacheKeys) {
            if (!name.isEmpty() && cache.find(key(email, name)) == null) {
                return false;
            }
        }
        return true;
    }

    /**
     * Announces the contents whose metadata is read next. Many are cached only when they are read
     * for the second time: most downloads are not repeated, and would displace what is.
     */
    void expect(List<EmailId> emails) {
        isFilled =
                emails.size() < FrontendLimits.FETCH_CACHE_DOWNLOAD
                        || !isCacheable
                        || cache.isRepeated(key(emails.getFirst(), "*" + cacheKeys.hashCode()));
    }

    boolean isCacheable() {
        return isCacheable;
    }

    /** Makes this content the current one; returns false if its metadata is needed. */
    boolean load(EmailId email) {
        if (!isCacheable) {
            return false;
        }
        for (int i = 0; i < current.length; i++) {
            current[i] = NOT_CACHED;
            if (!cacheKeys.get(i).isEmpty()) {
                byte[] text = cache.find(key(email, cacheKeys.get(i)));
                if (text == null) {
                    return false;
                }
                current[i] = text;
            }
        }
        return true;
    }

    /** Makes this message, which must have metadata, the current one, and caches its attributes. */
    void cache(FetchItem.Message message) {
        Arrays.fill(current, NOT_CACHED);
        for (int i = 0; isFilled && i < current.length; i++) {
            String name = cacheKeys.get(i);
            if (!name.isEmpty()) {
                byte[] text = text(attributes.get(i), message);
                cache.put(key(message.row().email(), name), text);
                current[i] = text;
            }
        }
    }

    private byte[] text(FetchItem.Attribute attribute, FetchItem.Message message) {
        octets.reset();
        attribute.write(message, writer);
        writer.flush();
        return octets.toByteArray();
    }

    private FetchCache.Key key(EmailId email, String name) {
        return new FetchCache.Key(account, email, name, isUtf8);
    }

    /**
     * @param attribute the index of an attribute
     * @param message the current message
     */
    void write(int attribute, FetchItem.Message message, ResponseWriter out) {
        byte[] text = current[attribute];
        if (text.length == 0) {
            attributes.get(attribute).write(message, out);
        } else {
            out.octets(text);
        }
    }
}
