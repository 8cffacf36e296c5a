package io.culver.standalone.server;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.logging.LogbackMetrics;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Counts log lines by level while a server runs. {@link LogbackMetrics} alone never removes its
 * listener from Logback, which would keep the gauges of a stopped server, and so all its parts, in
 * memory.
 */
final class LogMetrics implements AutoCloseable {
    private final LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final LogbackMetrics metrics;
    private final List<LoggerContextListener> listeners;

    LogMetrics(MeterRegistry meters) {
        synchronized (LogMetrics.class) {
            List<LoggerContextListener> before = logback.getCopyOfListenerList();
            metrics = new LogbackMetrics(List.of(), logback);
            listeners =
                    logback.getCopyOfListenerList().stream()
                            .filter(it -> !before.contains(it))
                            .toList();
        }
        metrics.bindTo(meters);
    }

    @Override
    public void close() {
        synchronized (LogMetrics.class) {
            listeners.forEach(logback::removeListener);
        }
        metrics.close();
    }
}
