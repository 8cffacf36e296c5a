package io.culver.imap.admission;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.model.time.Clocks;
import java.time.Clock;

/** Builds bounded caches whose entries expire by the front end's clock. */
final class Caches {

    private Caches() {}

    static Caffeine<Object, Object> ofAtMost(int entries, Clock clock) {
        return Caffeine.newBuilder()
                .maximumSize(entries)
                .ticker(() -> Clocks.ticks(clock))
                .executor(Runnable::run); // evicting an entry is too little work for a thread
    }
}
