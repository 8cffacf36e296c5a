package io.culver.mailbox.store.cassandra;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import io.culver.model.Octets;
import io.culver.runtime.memory.HeapShare;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;

/**
 * Caches small rows that this process wrote or read in the last ten minutes, of a table whose rows
 * never change. New mail is read at once by all sessions that watch the mailbox, and by the search
 * service; the user's other devices follow.
 *
 * @param <K> key of a row
 */
final class RecentRows<K> {
    private static final Duration KEPT = Duration.ofMinutes(10);

    /**
     * Largest row that is cached: most messages are smaller, and a large attachment would evict
     * many of them.
     */
    private static final int LARGEST = 32 * 1024;

    /** Heap overhead of a row. */
    private static final int OVERHEAD = 200;

    private final ConcurrentMap<K, Octets> rows;
    private final boolean isOn;

    /**
     * @param isOn if not, nothing is cached
     */
    RecentRows(boolean isOn) {
        this.isOn = isOn;
        Weigher<K, Octets> weigher = (_, row) -> row.size() + OVERHEAD;
        rows =
                Caffeine.newBuilder()
                        .expireAfterWrite(KEPT)
                        .maximumWeight(HeapShare.RECENT_ROWS.size().octets())
                        .weigher(weigher)
                        .<K, Octets>build()
                        .asMap();
    }

    /** Adds a row that was written or read. To be called once it is durable. */
    void add(K key, Octets row) {
        if (isOn && row.size() <= LARGEST) {
            rows.put(key, row);
        } else {
            rows.remove(key);
        }
    }

    Optional<Octets> get(K key) {
        return Optional.ofNullable(rows.get(key));
    }

    /** Removes a row. To be called before it is deleted in Cassandra. */
    void deleted(K key) {
        rows.remove(key);
    }
}
