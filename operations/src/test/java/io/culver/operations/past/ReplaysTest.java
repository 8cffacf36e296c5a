package io.culver.operations.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReplaysTest {
    @Test
    void refusesACallBeyondTheLimitUntilAnotherHasEnded() {
        var replays = new Replays(1, Duration.ZERO);

        MailException refusal =
                assertThrows(
                        MailException.class,
                        () -> replays.inTurn(() -> replays.inTurn(() -> "inner")));

        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertEquals("next", replays.inTurn(() -> "next"));
    }
}
