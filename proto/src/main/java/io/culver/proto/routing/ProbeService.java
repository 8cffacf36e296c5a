package io.culver.proto.routing;

import io.culver.model.SickNeighbour;
import io.culver.model.time.Clocks;
import io.culver.proto.log.LogText;
import io.culver.proto.mailbox.v1.ProbeRequest;
import io.culver.proto.mailbox.v1.ProbeResponse;
import io.culver.proto.mailbox.v1.ProbesGrpc;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Slowness;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC service {@code culver.mailbox.v1.Probes}. Its methods run on the threads of the network
 * and never block, so a node that is busy with a costly account does not seem slow. Each probe also
 * starts an empty task on the threads of users' calls, and the node falls silent while that task
 * hangs. Thread-safe.
 */
public final class ProbeService {
    /** More than any service has. */
    private static final int NODES = 1_000;

    private static final int NAME_LENGTH = 255;

    /** A caller that has been silent for this long is ignored. */
    private static final long FRESH_NANOS = Slowness.TICK.toNanos() * Delays.WINDOW;

    /** Under load, a task can wait a while for a thread. After this long, the threads hang. */
    static final Duration HANGING = Duration.ofSeconds(2);

    private final InstantSource clock;

    /** When the empty task was submitted; null once it has run. */
    private final AtomicReference<@Nullable Instant> waitingSince = new AtomicReference<>();

    private final Set<Prober> streams = ConcurrentHashMap.newKeySet();
    private volatile Map<String, CallerName> avoided = Map.of();
    private volatile Optional<Latency> store = Optional.empty();
    private volatile Supplier<List<SickNeighbour>> sickNeighbours = List::of;
    private volatile BooleanSupplier isFinalized = () -> false;
    private volatile boolean isPlain;
    private volatile boolean isClosed;

    /**
     * What a caller has reported.
     *
     * @param clockOffset how far its clock is ahead of this node's
     * @param leastDelay of its probes of its fastest node
     * @param avoided the nodes that it cannot reach, or passes over
     */
    public record Report(
            CallerName name,
            Optional<Duration> clockOffset,
            Duration leastDelay,
            List<String> avoided,
            List<SickNeighbour> sickNeighbours) {}

    public ProbeService(InstantSource clock) {
        this.clock = clock;
    }

    /** The last report of each caller. */
    public List<Report> callers() {
        long now = System.nanoTime();
        return streams.stream().flatMap(it -> it.report(now).stream()).toList();
    }

    /** Prepares the next responses, and {@link #avoided}. A mailbox node calls this once a tick. */
    public void tick(Optional<Latency> own) {
        store = own;
        Map<String, CallerName> all = new HashMap<>();
        var first = BinaryOperator.minBy(Comparator.comparing(CallerName::toString));
        for (Report caller : callers()) {
            caller.avoided.forEach(node -> all.merge(node, caller.name, first));
        }
        avoided = Map.copyOf(all);
    }

    /**
     * Passes on what only this node may have found sick, such as a bucket, so that each verdict
     * names it.
     */
    public void report(List<SickNeighbour> neighbours) {
        List<SickNeighbour> copy = List.copyOf(neighbours);
        report(() -> copy);
    }

    /** The same for a source that each probe asks. It must not block. */
    public void report(Supplier<List<SickNeighbour>> neighbours) {
        sickNeighbours = neighbours;
    }

    /** Lets the responses say whether the upgrade is finalized. The supplier must not block. */
    public void reportUpgrade(BooleanSupplier isStoreFinalized) {
        isFinalized = isStoreFinalized;
    }

    /** Lets the responses say whether this node lacks master keys. */
    public void reportPlain(boolean hasNoMasterKeys) {
        isPlain = hasNoMasterKeys;
    }

    /** The nodes that callers of this node avoid, each with one of these callers. */
    public Map<String, CallerName> avoided() {
        return avoided;
    }

    /** The service of a node that runs its users' calls on these threads. */
    public ServerServiceDefinition definition(Executor threads) {
        return ServerServiceDefinition.builder(ProbesGrpc.getServiceDescriptor())
                .addMethod(
                        ProbesGrpc.getProbeMethod(),
                        ServerCalls.asyncBidiStreamingCall(responses -> open(responses, threads)))
                .build();
    }

    private Prober open(StreamObserver<ProbeResponse> responses, Executor threads) {
        var stream = new Prober((ServerCallStreamObserver<ProbeResponse>) responses, threads);
        stream.responses.setOnCancelHandler(() -> streams.remove(stream));
        streams.add(stream);
        if (isClosed) {
            stream.onCompleted();
        }
        return stream;
    }

    /** Ends all streams, for which a stopping server would wait. */
    public void close() {
        isClosed = true;
        streams.forEach(Prober::onCompleted);
    }

    /** Submits the empty task, unless the last one still waits. */
    private boolean doThreadsRun(Executor threads) {
        Instant now = Clocks.monotonic(clock).instant();
        if (waitingSince.compareAndSet(null, now)) {
            threads.execute(() -> waitingSince.set(null));
        }
        Instant since = waitingSince.get();
        return since == null || now.isBefore(since.plus(HANGING));
    }

    private ProbeResponse answer(ProbeRequest request) {
        var response =
                ProbeResponse.newBuilder()
                        .setNumber(request.getNumber())
                        .setTimeMillis(clock.millis())
                        .setPadding(request.getPadding())
                        .setIsFinalized(isFinalized.getAsBoolean())
                        .setIsPlain(isPlain)
                        .addAllSickNeighbours(SickNeighbourCodec.encode(sickNeighbours.get()));
        store.ifPresent(it ->
                response.getStoreBuilder()
                        .setDelayMillis(Math.toIntExact(it.median().toMillis()))
                        .setHealthySeconds(~it.slowTicks()));
        avoided.forEach((node, caller) ->
                response.addAvoidedBuilder().setNode(node).setCaller(caller.toString()));
        return response.build();
    }

    private Report decode(ProbeRequest request) {
        return new Report(
                CallerName.parse(LogText.of(request.getCaller(), NAME_LENGTH)),
                Optional.of(request.getTimeMillis())
                        .filter(it -> it > 0)
                        .map(it -> Duration.ofMillis(it - clock.millis())),
                Duration.ofMillis(Integer.toUnsignedLong(request.getLeastDelayMillis())),
                names(request.getAvoidedNodesList()),
                sickNeighboursIn(request));
    }

    private static List<SickNeighbour> sickNeighboursIn(ProbeRequest request) {
        return Stream.concat(
                        SickNeighbourCodec.decodeSlowServers(names(request.getSlowServersList()))
                                .stream(),
                        SickNeighbourCodec.decode(names(request.getSickNeighboursList())).stream())
                .toList();
    }

    private static List<String> names(List<String> sent) {
        return sent.stream().limit(NODES).map(it -> LogText.of(it, NAME_LENGTH)).toList();
    }

    /** The probes of one caller. */
    private final class Prober implements StreamObserver<ProbeRequest> {
        private final ServerCallStreamObserver<ProbeResponse> responses;
        private final Executor threads;
        private Optional<Report> report = Optional.empty();
        private long received;

        Prober(ServerCallStreamObserver<ProbeResponse> responses, Executor threads) {
            this.responses = responses;
            this.threads = threads;
        }

        synchronized Optional<Report> report(long now) {
            return report.filter(_ -> now - received < FRESH_NANOS);
        }

        @Override
        public synchronized void onNext(ProbeRequest request) {
            report = Optional.of(decode(request));
            received = System.nanoTime();
            if (streams.contains(this) && responses.isReady() && doThreadsRun(threads)) {
                responses.onNext(answer(request));
            }
        }

        @Override
        public void onError(Throwable failure) {
            streams.remove(this);
        }

        @Override
        public synchronized void onCompleted() {
            if (streams.remove(this)) {
                responses.onCompleted();
            }
        }
    }
}
