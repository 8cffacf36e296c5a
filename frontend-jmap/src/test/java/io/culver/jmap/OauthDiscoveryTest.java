package io.culver.jmap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OauthDiscoveryTest {
    /** RFC 9728 §3.1 */
    @Test
    void thePathOfAProxyFollowsTheWellKnownOne() {
        assertEquals(
                Optional.of(
                        ", resource_metadata=\"https://a.example/.well-known/oauth-protected-resource/mail/jmap/api\""),
                OauthDiscovery.parameter("https://a.example/mail", "/jmap/api"));
    }

    @Test
    void aPathCannotChangeTheChallengeOrTheHost() {
        for (String it : List.of("/\"", "/\\", "/\r\n")) {
            assertEquals(Optional.empty(), OauthDiscovery.parameter("https://a.example", it));
        }
        assertFalse(OauthDiscovery.isAt("/.well-known/oauth-protected-resource.b.example"));
    }
}
