package io.culver.imap.extension.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.imap.protocol.Exchange;
import io.culver.imap.protocol.SessionlessMechanism;

/**
 * XOAUTH2, which Google and Microsoft used before OAUTHBEARER, and some clients still do: {@code
 * "user=" NAME %x01 "auth=Bearer " TOKEN %x01 %x01}
 */
public final class XOauth2 implements SessionlessMechanism {

    private static final String USER = "user=";

    /** The form that Google's servers send. */
    private static final String ERROR = "{\"status\":\"401\",\"schemes\":\"bearer\"}";

    @Override
    public String name() {
        return "XOAUTH2";
    }

    @Override
    public Exchange begin() {
        return response -> {
            String message = new String(response, UTF_8);
            int end = message.indexOf('\1');
            boolean hasUser = message.startsWith(USER) && end > 0;
            return TokenClaim.of(
                    hasUser ? message.substring(USER.length(), end) : "", message, ERROR);
        };
    }
}
