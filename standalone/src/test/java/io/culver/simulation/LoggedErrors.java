package io.culver.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.culver.simulation.time.SimulatedProcess;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Collects the errors that simulated processes log. An error requires an operator to act, which no
 * simulated fault justifies.
 *
 * <p>They are written nowhere else. Other appenders have locks, which tests outside the simulation
 * use, too: they would wait for ever for a simulated thread whose simulation has ended.
 */
final class LoggedErrors extends UnsynchronizedAppenderBase<ILoggingEvent>
        implements AutoCloseable {
    private static final Logger ROOT =
            (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private static final Logger CULVER = (Logger) LoggerFactory.getLogger("io.culver");

    private static final Filter<ILoggingEvent> OTHERS =
            new Filter<>() {
                @Override
                public FilterReply decide(ILoggingEvent event) {
                    return SimulatedProcess.isCurrent() ? FilterReply.DENY : FilterReply.NEUTRAL;
                }
            };

    private final Level usualOfRoot = ROOT.getLevel();
    private final Level usualOfCulver = CULVER.getLevel();

    /** Changed by one thread at a time, as only one simulated thread runs. */
    private final List<String> errors = new ArrayList<>();

    /** Starts collecting. Warnings, of which there are thousands, are not written meanwhile. */
    LoggedErrors() {
        Iterator<Appender<ILoggingEvent>> appenders = ROOT.iteratorForAppenders();
        while (appenders.hasNext()) {
            Appender<ILoggingEvent> appender = appenders.next();
            if (!appender.getCopyOfAttachedFiltersList().contains(OTHERS)) {
                appender.addFilter(OTHERS);
            }
        }
        setContext(ROOT.getLoggerContext());
        start();
        ROOT.setLevel(Level.ERROR);
        CULVER.setLevel(Level.ERROR);
        ROOT.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (SimulatedProcess.isCurrent()) {
            errors.add(
                    "logged error: "
                            + event.getFormattedMessage()
                            + " "
                            + event.getKeyValuePairs());
        }
    }

    List<String> errors() {
        return errors;
    }

    @Override
    public void close() {
        ROOT.detachAppender(this);
        ROOT.setLevel(usualOfRoot);
        CULVER.setLevel(usualOfCulver);
    }
}
