package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.time.TimestampGenerator;
import com.datastax.oss.driver.internal.core.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The timestamps of plain writes: by this machine's clock, unless no Cassandra node agrees with it.
 * Then they follow the ring. A deletion from a clock that is ahead would hide all later writes of
 * its rows, and one from a clock that is behind would delete nothing. Thread-safe. ADR 0125
 */
public final class WriteTimestamps implements TimestampGenerator {
    /** The most by which clocks may differ. */
    private static final long AGREES_MICROS = TimeUnit.MICROSECONDS.convert(Duration.ofSeconds(30));

    private final LongSupplier micros;
    private final LongSupplier nanos;
    private final Map<Object, Long> nodes = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();

    /** How far each node's clock is ahead of the monotonic one, in ascending order. */
    private volatile long[] offsets = {};

    /** For the driver. */
    public WriteTimestamps(DriverContext context) {
        this(Clock.getInstance(true)::currentTimeMicros, System::nanoTime);
    }

    WriteTimestamps(LongSupplier micros, LongSupplier nanos) {
        this.micros = micros;
        this.nanos = nanos;
    }

    /** Notes what a node's clock has just shown. */
    void saw(Object node, long millis) {
        nodes.put(node, TimeUnit.MILLISECONDS.toMicros(millis) - monotonicMicros());
    }

    /** Uses what these nodes have shown, once one wrong node cannot be all that is known. */
    void follow(Collection<?> live) {
        nodes.keySet().retainAll(live);
        long[] known = nodes.values().stream().mapToLong(Long::longValue).sorted().toArray();
        if (known.length > 0 && known.length >= Math.min(2, live.size())) {
            offsets = known;
        }
    }

    private long monotonicMicros() {
        return TimeUnit.NANOSECONDS.toMicros(nanos.getAsLong());
    }

    /** Ascends, unless a wrong time was given out before it was noticed. */
    @Override
    public long next() {
        return last.accumulateAndGet(
                now(),
                (before, now) ->
                        before - now > 2 * AGREES_MICROS ? now : Math.max(now, before + 1));
    }

    private long now() {
        long own = micros.getAsLong();
        long monotonic = monotonicMicros();
        long[] known = offsets;
        for (long offset : known) {
            if (Math.abs(monotonic + offset - own) <= AGREES_MICROS) {
                return own;
            }
        }
        return known.length == 0 ? own : monotonic + known[known.length / 2];
    }

    @Override
    public void close() {}
}
