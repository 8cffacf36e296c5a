package io.culver.accounts.hosting.ledger;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A change of an account that is under way. Until it is settled, the account takes the larger of
 * its two shares, and no other change of it begins.
 *
 * @param names the login names that the account may have afterwards
 * @param before as the domain's tally has it
 */
public record Reservation(
        UUID id,
        AccountId account,
        List<LoginName> names,
        Share before,
        Share after,
        Instant since) {
    public Reservation {
        names = List.copyOf(names);
    }
}
