package io.culver.accounts.store;

import io.culver.accounts.limits.AccountLimits;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * The login history of an account.
 *
 * @param version random, different for each write
 * @param last the last successful login, in whole milliseconds; empty if there is none
 * @param logins the encoded logins, at most 64 KiB
 */
public record StoredLogins(UUID version, Optional<Instant> last, Octets logins) {
    public StoredLogins {
        if (logins.size() > AccountLimits.LOGINS_OCTETS) {
            throw new IllegalArgumentException("login history is too large: " + logins.size());
        }
    }
}
