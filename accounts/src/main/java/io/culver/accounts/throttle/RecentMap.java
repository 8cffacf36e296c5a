package io.culver.accounts.throttle;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A map that forgets what was put long ago, and the oldest entries if there are too many. */
final class RecentMap<K, V> {
    private final Clock clock;
    private final long memory;
    private final int max;
    private final LinkedHashMap<K, Entry<V>> entries = new LinkedHashMap<>(); // oldest first

    private record Entry<V>(V value, long putAt) {}

    RecentMap(Clock clock, Duration memory, int max) {
        this.clock = Clocks.monotonic(clock);
        this.memory = memory.toMillis();
        this.max = max;
    }

    Optional<V> get(K key) {
        return Optional.ofNullable(entries.get(key))
                .filter(entry -> !isExpired(entry))
                .map(Entry::value);
    }

    /** Puts a value, or renews the existing one. */
    void put(K key, V value) {
        entries.putLast(key, new Entry<>(value, clock.millis()));
        Iterator<Entry<V>> oldest = entries.values().iterator();
        while (entries.size() > max || isExpired(entries.firstEntry().getValue())) {
            oldest.next();
            oldest.remove();
        }
    }

    /** Removes the entry of a key; returns whether there was one. */
    @CanIgnoreReturnValue
    boolean remove(K key) {
        return entries.remove(key) != null;
    }

    /** Removes all entries with such a key; returns whether there were any. */
    boolean removeIf(Predicate<K> condition) {
        return entries.keySet().removeIf(condition);
    }

    /** A copy of the entries that have not expired. */
    Map<K, V> toMap() {
        Map<K, V> all = new HashMap<>();
        entries.forEach((key, entry) -> {
            if (!isExpired(entry)) {
                all.put(key, entry.value());
            }
        });
        return all;
    }

    private boolean isExpired(Entry<V> entry) {
        return clock.millis() - entry.putAt() > memory;
    }
}
