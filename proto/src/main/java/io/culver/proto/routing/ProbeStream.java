package io.culver.proto.routing;

import com.google.protobuf.ByteString;
import io.culver.proto.mailbox.v1.ProbeRequest;
import io.culver.proto.mailbox.v1.ProbeResponse;
import io.culver.proto.mailbox.v1.ProbesGrpc;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Slowness;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Probes one node while it is connected. Confined to the channel's synchronization context, except
 * for the responses.
 */
final class ProbeStream {
    /** A response that is older says nothing about the present. */
    private static final long FRESH_NANOS = Slowness.TICK.toNanos() * Delays.WINDOW;

    /** A link of 80 KB/s needs a noticeable time to carry this there and back. */
    private static final ByteString PADDING = ByteString.copyFrom(new byte[8 * 1024]);

    private final Channel node;
    private final InstantSource clock;
    private final Delays delays;

    /** Not the current context: that may belong to any call, and would end the stream with it. */
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    private volatile Optional<Received> last = Optional.empty();
    private @Nullable Call call;

    private record Received(ProbeResponse response, long time, Duration clockOffset) {}

    ProbeStream(Channel node, InstantSource clock, Delays delays) {
        this.delays = delays;
        this.clock = clock;
        this.node = node;
    }

    void send(ProbeRequest.Builder request, boolean isPassedOver) {
        long number = delays.begin(System.nanoTime());
        Call open = call;
        if (open == null || open.hasEnded) {
            open = new Call(number);
            call = open;
            open.start();
        }
        open.send(
                request.setNumber(number)
                        .setPadding(isPassedOver ? PADDING : ByteString.EMPTY)
                        .build());
    }

    NodeCondition condition() {
        long now = System.nanoTime();
        Optional<Received> fresh = last.filter(it -> now - it.time < FRESH_NANOS);
        ProbeResponse response =
                fresh.map(Received::response).orElseGet(ProbeResponse::getDefaultInstance);
        Map<String, CallerName> avoided = new HashMap<>();
        response.getAvoidedList()
                .forEach(it -> avoided.put(it.getNode(), CallerName.parse(it.getCaller())));
        Latency latency = delays.latency(now);
        return new NodeCondition(
                latency,
                response.hasStore() ? Optional.of(decode(response.getStore())) : Optional.empty(),
                Map.copyOf(avoided),
                SickNeighbourCodec.decode(response.getSickNeighboursList()),
                // A late response has an old time.
                fresh.map(Received::clockOffset).filter(_ -> !Slowness.isFailing(latency.median())),
                fresh.map(it -> it.response.getIsFinalized()),
                fresh.map(it -> it.response.getIsPlain()));
    }

    /**
     * A store without reported seconds counts as often slow, so no node withdraws in its favour.
     */
    private static Latency decode(ProbeResponse.StoreCondition store) {
        Duration median = Duration.ofMillis(Integer.toUnsignedLong(store.getDelayMillis()));
        return new Latency(median, ~store.getHealthySeconds());
    }

    void close() {
        context.close();
    }

    /** One gRPC call. Its end answers the probes that it has left open. */
    private final class Call implements StreamObserver<ProbeResponse> {
        private final long first;
        private volatile long newest;
        private volatile boolean hasEnded;
        private @Nullable ClientCallStreamObserver<ProbeRequest> requests;

        Call(long first) {
            this.first = first;
            newest = first;
        }

        void start() {
            context.run(() ->
                    requests =
                            (ClientCallStreamObserver<ProbeRequest>)
                                    ProbesGrpc.newStub(node).probe(this));
        }

        void send(ProbeRequest request) {
            newest = request.getNumber();
            // Probes of a node that reads nothing must not pile up here.
            if (request.getNumber() == first || Objects.requireNonNull(requests).isReady()) {
                Objects.requireNonNull(requests).onNext(request);
            }
        }

        @Override
        public void onNext(ProbeResponse response) {
            long now = System.nanoTime();
            delays.answered(response.getNumber(), now);
            Duration offset = Duration.ofMillis(response.getTimeMillis() - clock.millis());
            last = Optional.of(new Received(response, now, offset));
        }

        @Override
        public void onError(Throwable failure) {
            onCompleted();
        }

        @Override
        public void onCompleted() {
            hasEnded = true;
            long now = System.nanoTime();
            for (long it = Math.max(first, newest - Delays.WINDOW); it <= newest; it++) {
                delays.answered(it, now);
            }
        }
    }
}
