package io.culver.simulation.net;

import io.culver.simulation.FaultRates;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import java.time.Duration;

/** One direction of a connection: messages arrive later, in order. */
public final class Pipe {
    private final Scheduler scheduler;
    private final Link link;
    private final SerialExecutor arrivals;
    private Duration lastArrival = Duration.ZERO;
    private Duration extraDelay = Duration.ZERO;

    /**
     * @param to the process in which deliveries run
     */
    public Pipe(Scheduler scheduler, Link link, SimulatedProcess to) {
        this.scheduler = scheduler;
        this.link = link;
        this.arrivals = new SerialExecutor(to);
    }

    /** Delays all further messages. */
    void delay(Duration time) {
        extraDelay = time;
    }

    public void send(Runnable delivery) {
        Duration now = scheduler.elapsed();
        Duration arrival = now.plus(FaultRates.usualDelay(scheduler.random())).plus(extraDelay);
        lastArrival = arrival.compareTo(lastArrival) > 0 ? arrival : lastArrival;
        scheduler.at(lastArrival.minus(now), () -> link.pass(() -> arrivals.execute(delivery)));
    }
}
