package io.culver.standalone.server;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Collects log lines as the program writes them with a value of {@code CULVER_LOG_FORMAT}. */
public final class LoggedLines extends AppenderBase<ILoggingEvent> {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Logger ours = ours();
    private final Encoder<ILoggingEvent> encoder;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    public LoggedLines(String format) {
        var context = new LoggerContext();
        context.putProperty("CULVER_LOG_FORMAT", format);
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        try {
            configurator.doConfigure(
                    Objects.requireNonNull(LoggedLines.class.getResource("/logback.xml")));
        } catch (JoranException e) {
            throw new IllegalStateException(e);
        }
        var console =
                (ConsoleAppender<ILoggingEvent>)
                        context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(format);
        encoder = console.getEncoder();
    }

    public void listen() {
        setContext(ours.getLoggerContext());
        start();
        ours.addAppender(this);
    }

    public void leave() {
        ours.detachAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
        lines.add(new String(encoder.encode(event), StandardCharsets.UTF_8));
        notifyAll(); // the caller holds this appender's monitor
    }

    /** Waits for a line that contains all of these texts. */
    public synchronized void await(String... texts) throws InterruptedException {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (lines.stream().noneMatch(line -> Stream.of(texts).allMatch(line::contains))) {
            long left = Duration.between(Instant.now(), deadline).toMillis();
            if (left <= 0) {
                throw new AssertionError(List.of(texts) + " not in " + lines);
            }
            wait(left);
        }
    }

    /** Everything logged since {@link #listen}, in the order of events. */
    List<String> all() {
        return List.copyOf(lines);
    }

    String with(String message) {
        return lines.stream()
                .filter(line -> line.contains(message))
                .findFirst()
                .orElseThrow(() -> new AssertionError(message + " not in " + lines));
    }

    public List<String> containing(String... secrets) {
        return lines.stream().filter(line -> Stream.of(secrets).anyMatch(line::contains)).toList();
    }

    /** While another test starts the logging, SLF4J holds this lock and returns substitutes. */
    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // no other way waits for that start
    private static Logger ours() {
        synchronized (LoggerFactory.class) {
            return (Logger) LoggerFactory.getLogger("io.culver");
        }
    }
}
