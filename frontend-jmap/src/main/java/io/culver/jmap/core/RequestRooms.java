package io.culver.jmap.core;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Bounds the requests of each user, and the heap that all take. Thread-safe. */
public final class RequestRooms {
    /** The heap of a value beside its text. */
    private static final int NODE_OCTETS = 32;

    /** Values that are made in well under a millisecond. */
    private static final int BETWEEN_PAUSES = 32;

    private final Semaphore large = new Semaphore(JmapLimits.LARGE_REQUESTS, true);

    /** Has a user for as long as a request refers to their turns. */
    private final LoadingCache<AccountId, Turns> users =
            Caffeine.newBuilder()
                    .weakValues()
                    .build(_ ->
                            new Turns(
                                    new Semaphore(JmapLimits.REQUESTS),
                                    new Semaphore(1, true),
                                    new Semaphore(JmapLimits.STREAMS),
                                    new Semaphore(JmapLimits.UPLOADS)));

    private record Turns(
            Semaphore requests, Semaphore large, Semaphore streams, Semaphore uploads) {}

    /** Fails with a {@link RequestError} if the user has too many requests. */
    public Room enter(AccountId user) {
        Turns turns = users.get(user);
        if (!turns.requests.tryAcquire()) {
            throw RequestError.limit("maxConcurrentRequests");
        }
        return new Room(turns);
    }

    /** The same for a response that is streamed. Returns what ends it. */
    public Runnable beginStream(AccountId user) {
        Turns turns = users.get(user);
        if (!turns.streams.tryAcquire()) {
            throw new RequestError(429, "The user has too many streams and downloads");
        }
        return () -> turns.streams.release();
    }

    /** The same for an upload. */
    public Runnable beginUpload(AccountId user) {
        Turns turns = users.get(user);
        if (!turns.uploads.tryAcquire()) {
            throw RequestError.limit("maxConcurrentUpload").withStatus(429);
        }
        return () -> turns.uploads.release();
    }

    /** What one request holds. For one thread. */
    public final class Room implements AutoCloseable {
        private final Turns user;
        private long used;
        private int takings;
        private boolean isLarge;

        private Room(Turns user) {
            this.user = user;
        }

        /**
         * Counts octets. Fails with {@code TOO_BIG}, or with {@code UNAVAILABLE} if it gets no
         * turn.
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
            if (used > JmapLimits.SMALL_OCTETS && !isLarge) {
                await(user.large);
                try {
                    await(large);
                } catch (MailException refusal) {
                    user.large.release();
                    throw refusal;
                }
                isLarge = true;
            }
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
            if (isLarge) {
                user.large.release();
                large.release();
            }
        }
    }

    private static void await(Semaphore turns) {
        try {
            if (turns.tryAcquire(JmapLimits.TURN_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new MailException(MailError.UNAVAILABLE, "Too many large requests at once");
    }
}
