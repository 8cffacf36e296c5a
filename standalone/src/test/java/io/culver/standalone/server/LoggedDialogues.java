package io.culver.standalone.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import io.culver.proto.dialogue.DialogueLog;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Takes the lines of dialogues in place of standard error, until it is closed. */
public final class LoggedDialogues extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(DialogueLog.LOGGER);
    private final ConsoleAppender<ILoggingEvent> console =
            (ConsoleAppender<ILoggingEvent>) logger.getAppender("DIALOGUE_TEXT");
    private final List<String> written = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();

    private LoggedDialogues() {}

    public static LoggedDialogues listen() {
        var lines = new LoggedDialogues();
        lines.start();
        lines.logger.detachAppender(lines.console);
        lines.logger.addAppender(lines);
        return lines;
    }

    /** The caller holds this appender's monitor. */
    @Override
    protected void append(ILoggingEvent event) {
        written.add(new String(console.getEncoder().encode(event), UTF_8));
        messages.add(event.getFormattedMessage());
    }

    /** The lines as they are written. */
    public synchronized List<String> written() {
        return List.copyOf(written);
    }

    /** The lines without time and session. */
    public synchronized List<String> messages() {
        return List.copyOf(messages);
    }

    public synchronized void clear() {
        written.clear();
        messages.clear();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.addAppender(console);
    }
}
