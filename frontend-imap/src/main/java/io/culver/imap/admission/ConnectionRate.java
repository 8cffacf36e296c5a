package io.culver.imap.admission;

import com.github.benmanes.caffeine.cache.Cache;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.Network;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.memory.HeapShare;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Limits how fast each client opens connections. Thread-safe. */
final class ConnectionRate {

    /**
     * After this time without a connection, a client may again open as many as the limit allows.
     */
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private final int perMinute;
    private final int perUser;
    private final Cache<Network, TokenBucket> clients;

    ConnectionRate(Clock clock, AdmissionConfig config) {
        this.nanos = Clocks.nanos(clock);
        this.perMinute = config.connectionsPerMinute();
        this.perUser = config.connectionsPerUserAndAddress();
        this.clients =
                Caches.ofAtMost(
                                HeapShare.COUNTED_CLIENTS.entries(FrontendLimits.CLIENT_OCTETS),
                                clock)
                        .expireAfterAccess(WINDOW)
                        .build();
    }

    /**
     * Returns whether the client may open a connection, and counts it if so.
     *
     * @param others the number of further users who log in from its address: the more there are,
     *     the less a connection counts
     */
    boolean allows(InetAddress client, int others) {
        return bucketOf(client).tryTake(share(others));
    }

    /** Reverts {@link #allows}. */
    void uncount(InetAddress client, int others) {
        bucketOf(client).giveBack(share(others));
    }

    private double share(int others) {
        return (double) perMinute / (perMinute + others * perUser);
    }

    private TokenBucket bucketOf(InetAddress client) {
        return clients.get(
                Network.ofClient(client),
                _ -> new TokenBucket(perMinute, WINDOW, perMinute, nanos));
    }
}
