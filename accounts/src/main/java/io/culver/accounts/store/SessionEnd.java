package io.culver.accounts.store;

import io.culver.model.AccountId;
import java.time.Instant;

/**
 * Ends the sessions of an account that began at this time or earlier.
 *
 * @param credential only sessions that logged in with it end; {@link #ALL} for all sessions
 * @param time in whole milliseconds
 */
public record SessionEnd(AccountId account, String credential, Instant time) {
    /** Stands for all credentials. */
    public static final String ALL = "*";
}
