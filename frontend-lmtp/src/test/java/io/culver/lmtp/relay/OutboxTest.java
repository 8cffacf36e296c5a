package io.culver.lmtp.relay;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.lmtp.limits.LmtpLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What operators learn about the relay, and how much may wait for it. */
class OutboxTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));
    private static final AutomaticReply REPLY =
            new AutomaticReply("a@example.net", "b@example.org", "", "", "", false, List.of());

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    /** An MTA that does the same for all mail. */
    private record Mta(Runnable taking) implements Relay.Connection {
        @Override
        public void offer(Relay.Forward mail) {
            taking.run();
        }

        @Override
        public void forward(Relay.Forward mail) {
            taking.run();
        }

        @Override
        public void reply(AutomaticReply reply) {
            taking.run();
        }

        @Override
        public void close() {}
    }

    private double count(String result) {
        return meters.counter("lmtp_relay_messages_total", "result", result).count();
    }

    /** More failures than there are connections: each releases its own. */
    @Test
    void logsAndCountsRefusals() {
        Relay refusing =
                () -> {
                    throw new MailException(MailError.CANNOT, "554 Not you");
                };
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        var log = (Logger) LoggerFactory.getLogger(Outbox.class);
        log.addAppender(lines);
        try (var outbox = new Outbox(refusing, meters)) {
            for (int i = 0; i <= LmtpLimits.RELAY_CONNECTIONS; i++) {
                try (Relay.Connection connection = outbox.connection(ACCOUNT, () -> {})) {
                    assertThrows(MailException.class, () -> connection.reply(REPLY));
                }
            }
        } finally {
            log.detachAppender(lines);
        }

        assertEquals(LmtpLimits.RELAY_CONNECTIONS + 1, count("refused"));
        assertEquals(0, count("sent"));
        assertEquals(Level.WARN, lines.list.getFirst().getLevel());
        assertTrue(lines.list.getFirst().getKeyValuePairs().toString().contains("554 Not you"));
    }

    @Test
    void boundsTheRepliesThatWait() {
        int room = LmtpLimits.REPLY_CONNECTIONS + LmtpLimits.RELAY_WAITING;
        var answers = new Semaphore(0);
        List<RuntimeException> failures = new CopyOnWriteArrayList<>();
        try (var outbox = new Outbox(() -> new Mta(answers::acquireUninterruptibly), meters)) {
            for (int i = 0; i <= room; i++) {
                outbox.replyLater(ACCOUNT, () -> REPLY, failures::add);
            }
            answers.release(room);
            eventually(() -> count("sent") == room);
        }

        assertEquals(1, failures.size());
        assertEquals(1, count("unavailable"));
    }
}
