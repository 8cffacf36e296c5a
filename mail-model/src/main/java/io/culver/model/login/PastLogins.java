package io.culver.model.login;

import java.time.Instant;

/**
 * Logins of one client that are alike, as the login history has them.
 *
 * @param credential as in {@link Identity}; empty if they failed
 * @param failure why they failed; empty if they succeeded
 * @param first when the first one was, in whole milliseconds, like the last
 * @param repeats how many of the failures repeated a password that had failed before
 */
public record PastLogins(
        LoginClient client,
        String credential,
        String failure,
        Instant first,
        Instant last,
        long count,
        long repeats) {

    public boolean isSuccess() {
        return failure.isEmpty();
    }
}
