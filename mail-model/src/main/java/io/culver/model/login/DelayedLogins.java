package io.culver.model.login;

import java.time.Duration;
import java.util.List;

/**
 * A user or an address whose logins must wait.
 *
 * @param name the login name or the address
 * @param wrongPasswords for a user: at most 10 from each address; for an address: all, until a day
 *     passes without one
 * @param addresses for a user: those that guess, the ones with the most wrong passwords first; at
 *     most {@link #ADDRESSES}
 * @param addressCount for a user: the number of all such addresses
 * @param delay how long the next attempt has to wait
 */
public record DelayedLogins(
        String name, int wrongPasswords, List<String> addresses, int addressCount, Duration delay) {
    public static final int ADDRESSES = 10;

    public DelayedLogins {
        addresses = List.copyOf(addresses);
    }

    /** The users and addresses that one node delays. */
    public interface Register {
        /** The maximum length of a list; it has the entries with the most wrong passwords. */
        int MAX = 1_000;

        List<DelayedLogins> list();

        /**
         * Forgets the wrong passwords of a user or an address.
         *
         * @return whether there were any
         */
        boolean release(String name);
    }
}
