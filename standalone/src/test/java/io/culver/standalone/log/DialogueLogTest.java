package io.culver.standalone.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.proto.dialogue.DialogueLimits;
import io.culver.proto.dialogue.DialogueLog;
import io.culver.proto.dialogue.DialogueRule;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.dialogue.DialogueTarget;
import io.culver.proto.dialogue.LoggedText;
import io.culver.proto.dialogue.Side;
import io.culver.standalone.server.LoggedDialogues;
import io.culver.testkit.ManualClock;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a dialogue is logged, and its bounds. */
@Tag("slow")
class DialogueLogTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<InetAddress> CLIENT = List.of(InetAddress.ofLiteral("192.0.2.7"));
    private static final DialogueTarget NETWORK = network("192.0.2.0/24");

    private final LoggedDialogues logged = LoggedDialogues.listen();
    private final ManualClock clock = new ManualClock();
    private final DialogueRules rules = new DialogueRules(clock);
    private final DialogueLog log = new DialogueLog(rules, "IMAP");

    @AfterEach
    void stop() {
        logged.close();
    }

    private static DialogueTarget network(String text) {
        return new DialogueTarget.OfNetwork(Network.parse(text));
    }

    private void start() {
        rules.start(NETWORK, true, HOUR);
        update();
        logged.clear();
    }

    private void update() {
        log.update(CLIENT, List.of(), true);
    }

    @Test
    void endsByItselfAndThenCostsNothing() {
        assertFalse(log.needsUpdate());
        start();
        clock.advance(HOUR.minusMillis(1));
        update();
        assertTrue(log.isOn());
        clock.advance(Duration.ofMillis(1));
        update();
        log.line(Side.CLIENT, "a NOOP");
        assertEquals(List.of("-- Logging ends"), logged.messages());
        assertFalse(log.needsUpdate());
    }

    @Test
    void stopsInTheMiddleOfACommand() {
        start();
        assertTrue(rules.stop(NETWORK));
        log.line(Side.SERVER, "* 1 FETCH (UID 1)");
        assertEquals(List.of(), logged.messages());
    }

    @Test
    void aStopWinsInAnyOrderEvenIfItsClockIsBehind() {
        var ahead = new DialogueRules(Clock.offset(clock, Duration.ofMinutes(1)));
        List<DialogueRule> started = List.of(ahead.start(NETWORK, false, HOUR));
        rules.add(started);
        assertTrue(rules.stop(NETWORK));
        var late = new DialogueRules(clock);
        late.add(rules.all());
        late.add(started);
        ahead.add(rules.all());
        for (DialogueRules each : List.of(rules, late, ahead)) {
            assertEquals(List.of(), each.current());
        }
        clock.advance(Duration.ofDays(2));
        rules.add(started);
        assertEquals(List.of(), rules.all());
    }

    @Test
    void refusesTooManyRules() {
        for (int i = 0; i < DialogueLimits.RULES; i++) {
            rules.start(network("10.0.0." + i), false, HOUR);
        }
        rules.start(network("10.0.0.1"), true, HOUR);
        assertThrows(MailException.class, () -> rules.start(NETWORK, false, HOUR));
    }

    @Test
    void aClientCannotFillTheDisk() {
        start();
        String line = "x".repeat(5_000);
        for (int i = 0; i < 30_000; i++) {
            log.line(Side.CLIENT, line);
        }
        assertEquals("C: " + "x".repeat(2_000) + "<cut>", logged.messages().getFirst());
        assertTrue(logged.messages().getLast().startsWith("-- The limit is reached"));
        assertTrue(logged.written().stream().mapToLong(String::length).sum() < 50_000_000);
        var next = new DialogueLog(rules, "IMAP");
        next.update(CLIENT, List.of(), true);
        assertFalse(next.isOn(), "another connection has the same limit");
    }

    @Test
    void aClientCannotForgeLinesOrFacts() {
        start();
        log.line(Side.CLIENT, "a\r\nb \u001B[2J session=\"1\" \u00C3\u00A4 \u00E2\u0080\u00A8");
        log.line(Side.CLIENT, "\u00E4\u0085");
        assertEquals(
                List.of(
                        "C: a\\x0D\\x0Ab \\x1B[2J session=\\\"1\" ä \\xE2\\x80\\xA8",
                        "C: \\xE4\\x85"),
                logged.messages());
    }

    @Test
    void showsTheBeginningOfALongText() {
        start();
        byte[] octets = "line\r\n".repeat(600).getBytes(US_ASCII);
        var text = new LoggedText(log, Side.CLIENT, true);
        text.add(octets, 0, 5);
        text.add(octets, 5, octets.length);
        text.end();
        assertEquals(500, logged.messages().stream().filter("C| line"::equals).count());
        assertEquals("C| <600 octets hidden>", logged.messages().getLast());
    }

    @Test
    void holdsOnlyTheLastLinesBeforeALogin() {
        var account = new AccountId(new UUID(1, 2));
        rules.start(new DialogueTarget.OfAccount(account, new LoginName("ada")), false, HOUR);
        update();
        for (int i = 0; i < 1_000; i++) {
            log.line(Side.CLIENT, i + " " + "x".repeat(990));
        }
        assertEquals(List.of(), logged.messages());
        log.update(CLIENT, List.of(account), false);
        assertEquals(5, logged.messages().size());
        assertTrue(logged.messages().getLast().startsWith("C: 999 "));
    }
}
