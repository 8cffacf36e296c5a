package io.culver.proto.log;

import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A DEBUG line about one step of a notification, on its way from an account's owner to a client.
 * All steps use the same logger and keys, so that one search finds them in all processes.
 */
public final class ChangeLine {

    public static final String LOGGER = "io.culver.notification";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    private ChangeLine() {}

    /** Begins a line. Without DEBUG, nothing is allocated or formatted. */
    public static LoggingEventBuilder of(AccountId account, ModSeq change) {
        LoggingEventBuilder line = log.atDebug();
        return log.isDebugEnabled()
                ? line.addKeyValue(LogFacts.ACCOUNT, account.toString())
                        .addKeyValue("change", change.value())
                : line;
    }
}
