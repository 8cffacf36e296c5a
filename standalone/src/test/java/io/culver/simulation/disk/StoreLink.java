package io.culver.simulation.disk;

import io.culver.mailbox.store.AppendOutcome;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.simulation.FaultRates;
import io.culver.simulation.time.Scheduler;
import java.time.Duration;
import java.util.function.Supplier;

/** The connection of one node to the store. */
public final class StoreLink {
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration LATE = Duration.ofSeconds(20);

    private final Scheduler scheduler;
    private final Supplier<FaultRates> faultRates;
    private boolean isOpen = true;

    public StoreLink(Scheduler scheduler, Supplier<FaultRates> faultRates) {
        this.scheduler = scheduler;
        this.faultRates = faultRates;
    }

    /** Opens or cuts the connection. */
    public void open(boolean open) {
        isOpen = open;
    }

    boolean isOpen() {
        return isOpen;
    }

    FaultRates faultRates() {
        return faultRates.get();
    }

    boolean happens(double probability) {
        return scheduler.happens(probability);
    }

    int randomBelow(int bound) {
        return scheduler.random().nextInt(bound);
    }

    /**
     * Executes a step that can be repeated, because the call may fail although the step was
     * executed.
     */
    <T> T call(Supplier<T> step) {
        sendRequest();
        T result = step.get();
        awaitResponse();
        if (!isOpen) {
            throw refused();
        }
        return result;
    }

    /** Like {@link #call}, without a result. */
    void run(Runnable step) {
        call(() -> {
            step.run();
            return true;
        });
    }

    /** Sends the request; fails only if the call has no effect. */
    void sendRequest() {
        if (!isOpen) {
            scheduler.sleep(STORE_TIMEOUT);
            throw refused();
        }
        scheduler.sleep(delay());
        if (happens(faultRates().storeRefuses())) {
            throw refused();
        }
    }

    void awaitResponse() {
        scheduler.sleep(delay());
    }

    private Duration delay() {
        return happens(faultRates().storeSlow())
                ? FaultRates.longDelay(scheduler.random())
                : FaultRates.usualDelay(scheduler.random());
    }

    AppendOutcome unknown() {
        scheduler.sleep(STORE_TIMEOUT);
        return new AppendOutcome.Unknown();
    }

    /** Executes the step later, whether or not the caller still waits. */
    void later(Runnable step) {
        scheduler.at(scheduler.randomTime(LATE), step);
    }

    private static MailException refused() {
        return new MailException(MailError.UNAVAILABLE, "The store does not answer");
    }
}
