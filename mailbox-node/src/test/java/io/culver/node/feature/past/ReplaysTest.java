package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReplaysTest {
    private static final AccountId ADA = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));

    @Test
    void refusesACallBeyondTheLimitUntilAnotherHasEnded() {
        var replays = new Replays(1, 1, Duration.ZERO);

        assertEquals(MailError.UNAVAILABLE, replays.inTurn(ADA, () -> refusal(replays, BOB)));
        assertEquals("next", replays.inTurn(BOB, () -> "next"));
    }

    @Test
    void oneAccountLeavesTurnsToOthers() {
        var replays = new Replays(2, 1, Duration.ZERO);

        String other =
                replays.inTurn(
                        ADA,
                        () -> {
                            System.gc(); // turns that are taken must outlast it
                            assertEquals(MailError.UNAVAILABLE, refusal(replays, ADA));
                            return replays.inTurn(BOB, () -> "other");
                        });

        assertEquals("other", other);
    }

    private static MailError refusal(Replays replays, AccountId account) {
        return assertThrows(MailException.class, () -> replays.inTurn(account, () -> "")).error();
    }
}
