package io.culver.lmtp.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.limits.QuestionLimits;
import io.culver.lmtp.socket.Connection.Text;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenLoginsTest {
    @Test
    void keepsOnlyTheFirstResponsesThatNoChallengeHasRequested() {
        var logins = new OpenLogins();
        var responses =
                logins.begin(AuthRequest.parse(List.of("AUTH", "1", "LOGIN"))).orElseThrow();
        for (int i = 0; i <= QuestionLimits.RESPONSES; i++) {
            assertTrue(logins.respond("1", new Text("response " + i, false)));
        }
        logins.cancelAll();

        for (int i = 0; i < QuestionLimits.RESPONSES; i++) {
            assertEquals("response " + i, responses.next(() -> {}));
        }
        assertThrows(Login.EndedException.class, () -> responses.next(() -> {}));
    }
}
