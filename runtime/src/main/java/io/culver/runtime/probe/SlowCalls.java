package io.culver.runtime.probe;

import io.culver.model.SickNeighbour;
import io.culver.model.time.Clocks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Finds the outside servers that let their callers wait, such as a relay. They are not probed, so
 * their real calls are timed. Thread-safe.
 */
public final class SlowCalls {
    /** A call that takes this long is slow. */
    static final Duration SLOW = Duration.ofSeconds(2);

    /** Without further calls, nobody learns that a server has recovered. */
    static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    /** The end of each server's last call, if that was slow. */
    private final Map<SickNeighbour, Instant> slowEnds = new ConcurrentHashMap<>();

    /** Compared by identity. */
    private final class Call {
        final SickNeighbour server;
        final Instant start = clock.instant();

        Call(SickNeighbour server) {
            this.server = server;
        }

        boolean isSlow() {
            return !start.plus(SLOW).isAfter(clock.instant());
        }
    }

    public SlowCalls(InstantSource clock) {
        this.clock = Clocks.monotonic(clock);
    }

    /**
     * Makes a call whose time does not depend on the size of a message.
     *
     * @param server what is reported if the call is slow
     */
    public <T> T time(SickNeighbour server, Supplier<T> work) {
        var call = new Call(server);
        running.add(call);
        try {
            return work.get();
        } finally {
            if (call.isSlow()) {
                slowEnds.put(server, clock.instant());
            } else {
                slowEnds.remove(server);
            }
            running.remove(call);
        }
    }

    /** The servers with a slow call that is running, or that was their last one. */
    public List<SickNeighbour> servers() {
        Instant oldest = clock.instant().minus(REMEMBERED);
        slowEnds.values().removeIf(oldest::isAfter);
        Set<SickNeighbour> slow = new TreeSet<>(slowEnds.keySet());
        running.stream().filter(Call::isSlow).forEach(it -> slow.add(it.server));
        return List.copyOf(slow);
    }
}
