package io.culver.standalone.log;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import io.culver.file.PrivateFiles;
import io.culver.proto.log.AuditLine;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Sends the audit lines of this process to a file instead of standard error. */
public final class AuditFile {
    private AuditFile() {}

    /** Appends to the file from now on, in the format of the other lines. */
    public static void divertTo(Path file) throws IOException {
        var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        var appenders = root.iteratorForAppenders();
        if (!appenders.hasNext()
                || !(appenders.next() instanceof OutputStreamAppender<ILoggingEvent> terminal)) {
            return; // the user's own configuration of logback decides
        }
        PrivateFiles.open(file).close(); // a line may have a password that was typed as a name
        var appender = new FileAppender<ILoggingEvent>();
        appender.setContext(root.getLoggerContext());
        appender.setName("AUDIT_FILE");
        appender.setFile(file.toString());
        appender.setEncoder(terminal.getEncoder());
        appender.start();

        var audit = (Logger) LoggerFactory.getLogger(AuditLine.LOGGER);
        audit.setLevel(audit.getEffectiveLevel()); // so that a QuietLog leaves no gap in the file
        audit.addAppender(appender);
        audit.setAdditive(false);
    }
}
