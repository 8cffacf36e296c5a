package io.culver.simulation.net;

import io.culver.simulation.FaultRates;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The nodes, and the connections of front ends and other nodes to them. */
public final class Network {
    private static final Duration RESET = Duration.ofSeconds(3);

    /**
     * The maximum time until a process closes the connection to an unresponsive peer, as in
     * production.
     */
    private static final Duration HALF_OPEN = Duration.ofSeconds(13);

    final Scheduler scheduler;
    final Supplier<FaultRates> faultRates;
    final SimulatedProcess process;
    private final List<Service> services = new ArrayList<>();
    private final List<Transport> transports = new ArrayList<>();

    /** A running node that accepts calls. */
    public record Service(SimulatedProcess process, Channel channel, int place) {}

    public Network(Scheduler scheduler, Supplier<FaultRates> faultRates) {
        this.scheduler = scheduler;
        this.faultRates = faultRates;
        this.process = scheduler.process("network");
    }

    /** The name of the node at this place, which every new process there inherits. */
    public static String name(int place) {
        return Integer.toString(place);
    }

    /** The place of the node with this name. */
    public static int place(String name) {
        return Integer.parseInt(name);
    }

    public void add(Service service) {
        services.add(service);
    }

    /** The node with this name, if it accepts connections. */
    Optional<Service> find(String name) {
        return services.stream().filter(it -> it.place() == place(name)).findFirst();
    }

    void connected(Transport transport) {
        transports.add(transport);
    }

    /**
     * The process has ended. Connected peers notice it soon, or late if the connection was not
     * closed.
     */
    public void lose(SimulatedProcess gone) {
        for (Transport it : forget(gone)) {
            Duration most = scheduler.happens(0.7) ? RESET : HALF_OPEN;
            scheduler.at(scheduler.randomTime(most), it::breakOff);
        }
    }

    /** The process has ended, and all peers notice it at once. */
    public void reset(SimulatedProcess gone) {
        forget(gone).forEach(Transport::breakOff);
    }

    private List<Transport> forget(SimulatedProcess gone) {
        services.removeIf(it -> it.process() == gone);
        List<Transport> lost = transports.stream().filter(it -> it.touches(gone)).toList();
        transports.removeAll(lost);
        return lost;
    }

    /** The node announces that it accepts no more calls; running calls continue. */
    public void withdraw(SimulatedProcess leaving) {
        services.removeIf(it -> it.process() == leaving);
        for (Transport it : to(leaving)) {
            scheduler.at(FaultRates.usualDelay(scheduler.random()), it::leave);
        }
    }

    /** Whether the node has running calls. */
    public boolean isBusy(SimulatedProcess node) {
        return to(node).stream().anyMatch(it -> !it.calls().isEmpty());
    }

    private List<Transport> to(SimulatedProcess node) {
        return transports.stream().filter(it -> it.to().process() == node).toList();
    }

    /**
     * Call this when a process becomes unresponsive: its peers close their connections after a
     * while, unless it responds again before.
     */
    public void giveUpSilent() {
        for (Transport it : transports) {
            if (!it.isHeard()) {
                scheduler.at(
                        scheduler.randomTime(HALF_OPEN),
                        () -> {
                            if (!it.isHeard()) {
                                it.breakOff();
                            }
                        });
            }
        }
    }

    /** Breaks all watch streams; their clients open new ones. */
    public void breakStreams() {
        transports.stream()
                .flatMap(it -> it.calls().stream())
                .filter(SimulatedCall::isStream)
                .toList()
                .forEach(it -> it.breakOff(Status.UNAVAILABLE));
    }
}
