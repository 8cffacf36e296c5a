package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.culver.proto.log.AuditLine;
import io.culver.testkit.imap.ImapClient;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Lines of the audit log that operators and fail2ban act on. */
@Isolated("reads what is logged")
class AuditedCausesTest extends JmapFixture {
    private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLine.LOGGER);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender =
            new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    lines.add(event.getMessage());
                }
            };

    @BeforeEach
    void listen() {
        lines.clear();
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErasureDiffersFromADeletion(boolean now) {
        api.call(root, "account delete", "account", ada.name(), "now", now).ok();
        assertEquals(now, lines.contains("Erasure ordered"));
    }

    @Test
    void aRightPasswordOfASuspendedDomainIsNoGuess() {
        api.call(root, "domain add", "domain", "unpaid.example").ok();
        String name = addNamed("ada@unpaid.example").name();
        api.awaited(root, api.call(root, "domain suspend", "domain", "unpaid.example")).ok();
        try (var client =
                ImapClient.connect(api.server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            assertFalse(client.login(name, ServedApi.PASSWORD).isOk());
        }
        assertEquals(
                List.of("Login refused"),
                lines.stream().filter(it -> it.matches("Login (refused|failed)")).toList());
    }
}
