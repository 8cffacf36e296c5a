package io.culver.accounts.source;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Logs when another system stops responding and when it responds again, not each failure. */
public final class Outage {
    private final Logger log;
    private final String system;
    private final AtomicBoolean isAway = new AtomicBoolean();
    private volatile Consumer<Exception> report = this::warn;

    /**
     * Starts with a system that responds.
     *
     * @param system its address
     */
    public Outage(Logger log, String system) {
        this.log = log;
        this.system = system;
    }

    /** Replaces the log's warning, for a command that prints the cause itself. */
    public void reportTo(Consumer<Exception> taker) {
        report = taker;
    }

    public void begin(Exception cause) {
        if (!isAway.getAndSet(true)) {
            report.accept(cause);
        }
    }

    private void warn(Exception cause) {
        log.atWarn()
                .addKeyValue("system", system)
                .setCause(cause)
                .log(
                        "Identity source does not respond; logins and lookups that need it fail for now");
    }

    public boolean isOn() {
        return isAway.get();
    }

    public void end() {
        if (isAway.get() && isAway.getAndSet(false)) {
            log.atInfo().addKeyValue("system", system).log("Identity source responds again");
        }
    }
}
