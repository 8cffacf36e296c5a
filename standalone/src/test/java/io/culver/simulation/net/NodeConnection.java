package io.culver.simulation.net;

import static io.grpc.ConnectivityState.CONNECTING;
import static io.grpc.ConnectivityState.IDLE;
import static io.grpc.ConnectivityState.READY;

import io.culver.simulation.FaultRates;
import io.culver.simulation.time.SimulatedProcess;
import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC subchannel: the connection of a process to the node at one place, which survives restarts
 * of the node. Its state follows the simulated clock.
 */
final class NodeConnection extends LoadBalancer.Subchannel {
    /** The maximum delay before reconnecting, as in production. */
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** The timeout for connecting. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private final Network network;
    private final SimulatedProcess from;
    private final Link link;
    private final String node;
    private final Executor events;

    /** Null before start. */
    private LoadBalancer.@Nullable SubchannelStateListener listener;

    private ConnectivityState state = IDLE;
    private Optional<Transport> transport = Optional.empty();
    private boolean isShutDown;

    /**
     * @param node the name of the node
     * @param events runs notifications of the balancer, in order
     */
    NodeConnection(
            Network network, SimulatedProcess from, Link link, String node, Executor events) {
        this.network = network;
        this.from = from;
        this.link = link;
        this.node = node;
        this.events = events;
    }

    /**
     * The established connection, if there is one. The balancer may not know yet that it was lost.
     */
    Optional<Transport> transport() {
        return transport;
    }

    @Override
    public void start(LoadBalancer.SubchannelStateListener stateListener) {
        listener = stateListener;
    }

    @Override
    public void requestConnection() {
        if (state == IDLE) {
            connect();
        }
    }

    private void connect() {
        if (!isShutDown && !from.isDead()) {
            become(ConnectivityStateInfo.forNonError(CONNECTING));
            network.scheduler.at(FaultRates.usualDelay(network.scheduler.random()), this::arrive);
        }
    }

    private void arrive() {
        if (isShutDown || from.isDead()) {
            return;
        }
        Optional<Network.Service> found = network.find(node);
        boolean isSilent =
                !link.isOpen() || found.filter(it -> !it.process().isRunning()).isPresent();
        if (isSilent) {
            network.scheduler.at(CONNECT_TIMEOUT, this::fail);
        } else if (found.isEmpty()) {
            fail();
        } else {
            Transport made = new Transport(from, found.get(), link, this::left);
            network.connected(made);
            transport = Optional.of(made);
            become(ConnectivityStateInfo.forNonError(READY));
        }
    }

    private void fail() {
        become(ConnectivityStateInfo.forTransientFailure(Status.UNAVAILABLE));
        network.scheduler.at(network.scheduler.randomTime(RETRY), this::connect);
    }

    private void left() {
        transport = Optional.empty();
        become(ConnectivityStateInfo.forNonError(IDLE));
    }

    private void become(ConnectivityStateInfo next) {
        state = next.getState();
        network.scheduler.log(() -> "%s to node %s: %s".formatted(from, node, next.getState()));
        LoadBalancer.SubchannelStateListener current = listener;
        if (current != null) {
            events.execute(() -> current.onSubchannelState(next));
        }
    }

    /** Running calls continue. */
    @Override
    public void shutdown() {
        isShutDown = true;
        transport.ifPresent(Transport::leave);
    }

    /** Ignored: nodes do not move. */
    @Override
    public void updateAddresses(List<EquivalentAddressGroup> addresses) {}

    @Override
    public Attributes getAttributes() {
        return Attributes.EMPTY;
    }
}
