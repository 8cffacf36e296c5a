package io.culver.jmap.core;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Bounds the requests of each user, and leases the heap that each takes. Thread-safe. */
public final class RequestRooms {
    /** The heap of a value beside its text. */
    private static final int NODE_OCTETS = 32;

    /** Values that are made in well under a millisecond. */
    private static final int BETWEEN_PAUSES = 32;

    /** Has a user for as long as a request refers to their counts. */
    private final LoadingCache<AccountId, Counts> users =
            Caffeine.newBuilder()
                    .weakValues()
                    .build(_ ->
                            new Counts(
                                    new Semaphore(JmapLimits.REQUESTS),
                                    new Semaphore(JmapLimits.STREAMS),
                                    new Semaphore(JmapLimits.UPLOADS)));

    private record Counts(Semaphore requests, Semaphore streams, Semaphore uploads) {}

    /** Fails with a {@link RequestError} if the user has too many requests. */
    public Room enter(AccountId user) {
        Counts counts = users.get(user);
        if (!counts.requests.tryAcquire()) {
            throw RequestError.limit("maxConcurrentRequests");
        }
        return new Room(counts);
    }

    /** The same for a response that is streamed. Recounts what ends it. */
    public Runnable beginStream(AccountId user) {
        Counts counts = users.get(user);
        if (!counts.streams.tryAcquire()) {
            throw new RequestError(429, "The user has too many streams and downloads");
        }
        return () -> counts.streams.release();
    }

    /** The same for an upload. */
    public Runnable beginUpload(AccountId user) {
        Counts counts = users.get(user);
        if (!counts.uploads.tryAcquire()) {
            throw RequestError.limit("maxConcurrentUpload").withStatus(429);
        }
        return () -> counts.uploads.release();
    }

    /** What one request holds. For one thread. */
    public final class Room implements AutoCloseable {
        private final Counts user;
        private final Lease lease = TransferClient.current().lease();
        private long used;
        private int takings;

        private Room(Counts user) {
            this.user = user;
        }

        /**
         * Counts octets. Fails with {@code TOO_BIG}, or with {@code UNAVAILABLE} if there is no
         * memory.
         */
        public void take(long octets) {
            if (++takings % BETWEEN_PAUSES == 0) {
                Computing.giveWay();
            }
            used += octets;
            if (used > JmapLimits.TOTAL_OCTETS) {
                throw new MailException(
                        MailError.TOO_BIG,
                        "The response would exceed 32 MiB: request fewer objects or shorter texts");
            }
            // A body is there once more as it is parsed, and a response as it is written.
            lease.require(2 * (used - used % JmapLimits.LEASE_STEP));
        }

        /** Whether a few more hostile fields would make the request fail. */
        public boolean isTight() {
            return used > JmapLimits.TIGHT_OCTETS;
        }

        /** Counts a value, and each value that it has several times as often. */
        public <T extends JsonNode> T take(T value) {
            take(NODE_OCTETS + (value.isString() ? (long) value.stringValue().length() : 0));
            value.properties().forEach(it -> take(it.getKey().length()));
            value.forEach(this::take);
            return value;
        }

        /** Runs a step, and afterwards counts only its result. */
        public <T extends JsonNode> T keep(Supplier<T> step) {
            Computing.giveWay();
            long before = used;
            try {
                T result = step.get();
                used = before;
                return take(result);
            } catch (RuntimeException failure) {
                used = before;
                throw failure;
            }
        }

        @Override
        public void close() {
            user.requests.release();
            lease.close();
        }
    }
}
