package io.culver.testkit;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.slf4j.LoggerFactory;

/**
 * Starts the logging before any test. While one thread starts it, others get substitute loggers,
 * and a test could not listen to those.
 */
public final class LoggingFirst implements LauncherSessionListener {
    /** For JUnit, which finds this class as a service. */
    public LoggingFirst() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        var _ = LoggerFactory.getILoggerFactory();
    }
}
