package io.culver.accounts.hosting;

import com.github.benmanes.caffeine.cache.CacheLoader;
import io.culver.model.MailException;
import java.util.function.Function;

/**
 * Keeps a cached value whose row cannot be read again, as all accounts of a domain depend on that
 * one row.
 */
record LastKnown<K, V>(Function<K, V> read) implements CacheLoader<K, V> {
    @Override
    public V load(K key) {
        return read.apply(key);
    }

    @Override
    public V reload(K key, V known) {
        try {
            return load(key);
        } catch (MailException _) {
            return known;
        }
    }
}
