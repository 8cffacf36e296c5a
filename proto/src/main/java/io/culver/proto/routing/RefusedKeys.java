package io.culver.proto.routing;

import io.culver.model.Neighbour;
import io.culver.proto.GrpcErrors;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers for a moment which node has refused the calls of a key because something behind it
 * fails. The retry then goes to the next node. No other refusal counts: overload would spread, and
 * each node counts wrong passwords by itself. Thread-safe.
 */
final class RefusedKeys {
    /** Longer than the pause before any retry. */
    private static final long MEMORY_NANOS = Duration.ofSeconds(2).toNanos();

    /**
     * More than one process calls a node for in that time. Retries of further keys stay at their
     * node.
     */
    static final int KEYS = 50_000;

    private final Map<Long, Refusal> byKey = new ConcurrentHashMap<>();

    private record Refusal(String node, long time) {}

    /** Whether the last refusal for this key was by this node. */
    boolean has(long key, String node) {
        Refusal last = byKey.isEmpty() ? null : byKey.get(key);
        return last != null
                && last.node.equals(node)
                && System.nanoTime() - last.time < MEMORY_NANOS;
    }

    /** Notes the end of a call. gRPC reports it here before the caller learns of it. */
    ClientStreamTracer.Factory tracer(long key, String node) {
        return new Tracer(key, node).factory();
    }

    void forgetOld() {
        long now = System.nanoTime();
        byKey.values().removeIf(it -> now - it.time >= MEMORY_NANOS);
    }

    private static boolean isOfNeighbour(Status status, Metadata trailers) {
        // A status with a cause was made by this process, not sent by the node.
        boolean isUnknownOutcome =
                status.getCode() == Status.Code.UNKNOWN && status.getCause() == null;
        return isUnknownOutcome
                || (status.getCode() == Status.Code.UNAVAILABLE
                        && GrpcErrors.refusal(status.asRuntimeException(trailers))
                                .filter(it -> it.reason() instanceof Neighbour)
                                .isPresent());
    }

    private final class Tracer extends ClientStreamTracer {
        private final long key;
        private final String node;
        private volatile Metadata trailers = new Metadata();

        Tracer(long key, String node) {
            this.key = key;
            this.node = node;
        }

        Factory factory() {
            return new Factory() {
                @Override
                public ClientStreamTracer newClientStreamTracer(
                        StreamInfo stream, Metadata headers) {
                    return Tracer.this;
                }
            };
        }

        @Override
        public void inboundTrailers(Metadata received) {
            trailers = received;
        }

        @Override
        public void streamClosed(Status status) {
            if (isOfNeighbour(status, trailers) && byKey.size() < KEYS) {
                byKey.put(key, new Refusal(node, System.nanoTime()));
            }
        }
    }
}
