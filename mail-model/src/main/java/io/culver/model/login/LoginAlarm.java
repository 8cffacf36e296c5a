package io.culver.model.login;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;

/**
 * A successful login that looks like misuse.
 *
 * @param number counts the alarms of the account, from 1
 * @param country ISO 3166-1 code of the address, if it is known
 * @param guesses failed attempts in the day before: for this user from unknown networks, or else
 *     for other users from this address
 * @param failedUsers present if the address had failed for many users: at least for this many
 */
public record LoginAlarm(
        long number,
        Instant time,
        Kind kind,
        InetAddress address,
        Optional<String> country,
        long guesses,
        Optional<Integer> failedUsers) {
    /** What is unusual. */
    public enum Kind {
        LOGIN_AFTER_GUESSES,
        NEW_COUNTRY
    }
}
