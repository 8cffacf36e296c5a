package io.culver.simulation.net;

import io.culver.simulation.time.SimulatedProcess;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** An established connection from a process to a node, with its calls. */
final class Transport {
    private final SimulatedProcess from;
    private final Network.Service to;
    private final Link link;
    private final Runnable onLeave;
    private final List<SimulatedCall<?, ?>> calls = new ArrayList<>();
    private boolean takesCalls = true;

    /**
     * @param onLeave runs once, when the connection accepts no more calls
     */
    Transport(SimulatedProcess from, Network.Service to, Link link, Runnable onLeave) {
        this.from = from;
        this.to = to;
        this.link = link;
        this.onLeave = onLeave;
    }

    Network.Service to() {
        return to;
    }

    Link link() {
        return link;
    }

    boolean touches(SimulatedProcess process) {
        return from == process || to.process() == process;
    }

    /** Whether the node responds. */
    boolean isHeard() {
        return link.isOpen() && to.process().isRunning();
    }

    void began(SimulatedCall<?, ?> call) {
        calls.add(call);
    }

    void ended(SimulatedCall<?, ?> call) {
        calls.remove(call);
    }

    List<SimulatedCall<?, ?>> calls() {
        return List.copyOf(calls);
    }

    /** Accepts no more calls; running ones continue. */
    void leave() {
        if (takesCalls) {
            takesCalls = false;
            onLeave.run();
        }
    }

    /** Closes the connection, and fails its calls. */
    void breakOff() {
        leave();
        calls().forEach(it -> it.breakOff(Status.UNAVAILABLE));
    }
}
