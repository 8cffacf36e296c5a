package io.culver.runtime.probe;

import java.util.Collection;

/**
 * Decides whether one node gets no work. Time is counted in {@linkplain Slowness#TICK ticks}, so a
 * process that was paused concludes nothing from that. Not thread-safe.
 */
public final class Ejection {
    /** This is longer than the reports of nodes are apart when the same fault hits all of them. */
    static final int TICKS_TO_EJECT = 5;

    /** For how long a node must be healthy before it returns. That doubles with each ejection. */
    static final int FIRST_HOLD = 20;

    /** With the time for joining, a healthy node has its share within five minutes. */
    static final int LONGEST_HOLD = 160;

    /** A node that has been in use for this long begins with the first hold again. */
    static final int MEMORY = 30 * 60;

    /** After an outage, nodes have this long to reconnect. */
    static final int SETTLING = 10;

    private sealed interface State {}

    /** The node gets work. */
    private record Healthy() implements State {}

    /** The node gets work, but has been far slower than the others for these ticks in a row. */
    private record Suspect(int ticks) implements State {}

    /** The node gets work and is not judged, as most nodes were slow these ticks ago. */
    private record Settling(int ticks) implements State {}

    /** The node gets no work, and is still slow. */
    private record Ejected() implements State {}

    /** The node gets no work yet, but has been healthy for these ticks in a row. */
    private record Recovering(int ticks) implements State {}

    private State state = new Healthy();
    private int ticksInUse = MEMORY;
    private int hold;

    /**
     * To be called once a tick.
     *
     * @param all the latencies of all nodes, including this one
     */
    public void tick(Latency own, Collection<Latency> all) {
        state = next(own, all);
        ticksInUse = isEjected() ? 0 : Math.min(ticksInUse + 1, MEMORY);
    }

    private State next(Latency own, Collection<Latency> all) {
        if (!Slowness.areHalfSound(Latency.medians(all))) {
            return new Settling(0);
        }
        boolean isSlow = own.isOutlier(all);
        return switch (state) {
            case Settling(int ticks) ->
                    ticks + 1 < SETTLING ? new Settling(ticks + 1) : new Healthy();
            case Healthy _, Suspect _ when own.keepsPausing(all) -> eject();
            case Healthy _ -> isSlow ? new Suspect(1) : state;
            case Suspect _ when !isSlow -> new Healthy();
            case Suspect(int ticks) ->
                    ticks + 1 < TICKS_TO_EJECT ? new Suspect(ticks + 1) : eject();
            case Ejected _, Recovering _ when isSlow -> new Ejected();
            case Ejected _ -> new Recovering(1);
            case Recovering(int ticks) ->
                    ticks + 1 < hold ? new Recovering(ticks + 1) : new Healthy();
        };
    }

    private State eject() {
        hold = ticksInUse == MEMORY ? FIRST_HOLD : Math.min(2 * hold, LONGEST_HOLD);
        return new Ejected();
    }

    /** Ends an ejection early, as the node is needed. */
    public void end() {
        if (isEjected()) {
            state = new Healthy();
        }
    }

    public boolean isEjected() {
        return state instanceof Ejected || state instanceof Recovering;
    }

    /** For how long an ejected node has been healthy again; 0 while it is slow or in use. */
    public int recoveredTicks() {
        return state instanceof Recovering(int ticks) ? ticks : 0;
    }
}
