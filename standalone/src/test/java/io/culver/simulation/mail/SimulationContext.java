package io.culver.simulation.mail;

import io.culver.simulation.FrontEnd;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import java.util.Optional;

/** What the simulation provides to its mail clients. */
public interface SimulationContext {
    Scheduler scheduler();

    Verifier verifier();

    SimulatedProcess clients();

    /** A front end that accepts connections now. */
    Optional<FrontEnd> frontEnd();

    /** Whether fault injection has ended. */
    boolean isCalm();

    /** A client reports that it has finished everything but its final check. */
    void commandsFinished();

    /** A client reports that it started or stopped waiting for notifications. */
    void setWaiting(boolean isWaiting);

    /** Whether nothing has changed for so long that every notification must have arrived. */
    boolean isQuiet();

    /** The number of latest entries that no checkpoint trims from the log. */
    int keptEntries();
}
