package io.culver.simulation.net;

import io.culver.simulation.FaultRates;
import io.culver.simulation.time.SimulatedProcess;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.LoadBalancer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC call over the simulated network. It takes time; the request or the response may be lost,
 * or arrive after the caller has given up. Only the caller enforces the deadline.
 */
final class SimulatedCall<Q, R> extends ClientCall<Q, R> {
    private static final Duration SILENCE = Duration.ofSeconds(4);
    private static final Duration LATE = Duration.ofSeconds(15);
    private static final Duration STREAM_LIFE = Duration.ofSeconds(8);

    private final Network network;
    private final SimulatedProcess from;
    private final Consumer<SimulatedCall<?, ?>> router;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final Executor executor;
    private final List<Consumer<ClientCall<Q, R>>> early = new ArrayList<>();

    /** How many more messages are delivered before the call fails. */
    private int requestsLeft = Integer.MAX_VALUE;

    private int responsesLeft = Integer.MAX_VALUE;

    /** Null before start. */
    private @Nullable Listener<R> listener;

    private Metadata headers = new Metadata();

    /** Null until a node is selected. */
    private @Nullable Route<Q, R> route;

    private boolean isClosed;

    private record Route<Q, R>(
            Transport transport, ClientCall<Q, R> inner, Pipe toNode, Pipe toCaller) {}

    /**
     * @param router passes the call to a picker, with {@link #follow}
     */
    SimulatedCall(
            Network network,
            SimulatedProcess from,
            Consumer<SimulatedCall<?, ?>> router,
            MethodDescriptor<Q, R> method,
            CallOptions options) {
        this.network = network;
        this.from = from;
        this.router = router;
        this.method = method;
        this.options = options;
        Executor requested = options.getExecutor();
        this.executor = requested == null ? new SerialExecutor(from) : requested;
    }

    @Override
    public void start(Listener<R> responses, Metadata sent) {
        listener = responses;
        headers = sent;
        if (options.getDeadline() != null) {
            // Rounded up to seconds, because a deadline uses the real clock and some of it has
            // passed already.
            long seconds = 1 + options.getDeadline().timeRemaining(TimeUnit.SECONDS);
            network.scheduler.at(
                    Duration.ofSeconds(seconds), () -> breakOff(Status.DEADLINE_EXCEEDED));
        }
        router.accept(this);
    }

    /**
     * Follows the picker as gRPC does: if the selected node was lost meanwhile, the call waits for
     * the next picker.
     *
     * @return false if the call needs another picker
     */
    boolean follow(LoadBalancer.SubchannelPicker picker) {
        if (isClosed) {
            return true;
        }
        LoadBalancer.PickResult picked = picker.pickSubchannel(new PickArguments());
        if (picked.getSubchannel() instanceof NodeConnection chosen
                && chosen.transport().isPresent()) {
            begin(chosen.transport().get());
            return true;
        }
        boolean isRefused =
                picked.isDrop() || (!picked.getStatus().isOk() && !options.isWaitForReady());
        if (isRefused) {
            abandon(picked.getStatus());
        }
        return isRefused;
    }

    private void begin(Transport transport) {
        CallOptions inside =
                options.withDeadline(null)
                        .withExecutor(network.process.threads())
                        .withoutWaitForReady();
        Network.Service service = transport.to();
        Route<Q, R> begun =
                new Route<>(
                        transport,
                        service.channel().newCall(method, inside),
                        new Pipe(network.scheduler, transport.link(), service.process()),
                        new Pipe(network.scheduler, transport.link(), from));
        route = begun;
        transport.began(this);
        chooseFault(begun);
        begun.toNode.send(() -> begun.inner.start(new Responses(begun), headers));
        early.forEach(it -> begun.toNode.send(() -> it.accept(begun.inner)));
        early.clear();
    }

    private void chooseFault(Route<Q, R> begun) {
        FaultRates faultRates = network.faultRates.get();
        if (isStream()) {
            if (network.scheduler.happens(faultRates.streamBreaks())) {
                network.scheduler.at(
                        network.scheduler.randomTime(STREAM_LIFE),
                        () -> breakOff(Status.UNAVAILABLE));
            }
        } else if (network.scheduler.happens(faultRates.requestLost())) {
            requestsLeft = network.scheduler.random().nextInt(3);
        } else if (network.scheduler.happens(faultRates.answerLost())) {
            responsesLeft = network.scheduler.random().nextInt(2);
        } else if (network.scheduler.happens(faultRates.requestLate())) {
            begun.toNode.delay(network.scheduler.randomTime(LATE));
            network.scheduler.at(
                    network.scheduler.randomTime(SILENCE), () -> abandon(Status.UNAVAILABLE));
        }
    }

    /** Whether both sides send streams. */
    boolean isStream() {
        return !method.getType().clientSendsOneMessage()
                && !method.getType().serverSendsOneMessage();
    }

    /** Sends a message once a node is selected, or discards it if the call has ended. */
    private void send(Consumer<ClientCall<Q, R>> step) {
        if (isClosed) {
            return;
        }
        Route<Q, R> begun = route;
        if (begun == null) {
            early.add(step);
        } else {
            begun.toNode.send(() -> step.accept(begun.inner));
        }
    }

    private void sendPart(Consumer<ClientCall<Q, R>> step) {
        if (requestsLeft-- > 0) {
            send(step);
        } else if (requestsLeft == -1) {
            fallSilent();
        }
    }

    private void fallSilent() {
        network.scheduler.at(
                network.scheduler.randomTime(SILENCE), () -> breakOff(Status.UNAVAILABLE));
    }

    @Override
    public void request(int count) {
        send(it -> it.request(count));
    }

    @Override
    public void sendMessage(Q message) {
        sendPart(it -> it.sendMessage(message));
    }

    @Override
    public void halfClose() {
        sendPart(ClientCall::halfClose);
    }

    @Override
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
        breakOff(Status.CANCELLED.withDescription(why));
    }

    @Override
    public boolean isReady() {
        return true;
    }

    /** Ends the call on both sides. */
    void breakOff(Status status) {
        if (!isClosed) {
            abandon(status);
            Route<Q, R> begun = route;
            if (begun != null) {
                begun.toNode.send(() -> begun.inner.cancel("broken off", null));
            }
        }
    }

    /** Ends the call for the caller only. */
    private void abandon(Status status) {
        if (!isClosed) {
            close();
            notifyListener(it -> it.onClose(status, new Metadata()));
        }
    }

    private void close() {
        isClosed = true;
        Route<Q, R> begun = route;
        if (begun != null) {
            begun.transport.ended(this);
        }
    }

    private void notifyListener(Consumer<Listener<R>> step) {
        Listener<R> current = listener;
        if (current != null && !from.isDead()) {
            executor.execute(() -> step.accept(current));
        }
    }

    /** Receives the responses of the node. */
    private final class Responses extends Listener<R> {
        private final Route<Q, R> begun;

        Responses(Route<Q, R> begun) {
            this.begun = begun;
        }

        private void send(Consumer<Listener<R>> step) {
            begun.toCaller.send(() -> {
                if (!isClosed) {
                    notifyListener(step);
                }
            });
        }

        @Override
        public void onHeaders(Metadata headers) {
            send(it -> it.onHeaders(headers));
        }

        @Override
        public void onMessage(R message) {
            if (responsesLeft-- > 0) {
                send(it -> it.onMessage(message));
            } else if (responsesLeft == -1) {
                fallSilent();
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (responsesLeft-- <= 0) {
                fallSilent();
                return;
            }
            begun.toCaller.send(() -> {
                if (!isClosed) {
                    close();
                    notifyListener(it -> it.onClose(status, trailers));
                }
            });
        }
    }

    /** The properties of the call that a picker may use. */
    private final class PickArguments extends LoadBalancer.PickSubchannelArgs {
        @Override
        public CallOptions getCallOptions() {
            return options;
        }

        @Override
        public Metadata getHeaders() {
            return headers;
        }

        @Override
        public MethodDescriptor<?, ?> getMethodDescriptor() {
            return method;
        }
    }
}
