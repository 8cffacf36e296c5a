package io.culver.accounts.store;

import io.culver.model.AccountId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What nodes must know to sign, check and renew grants of each other. Every call sees what earlier
 * calls have written, on any node.
 */
public interface GrantRecords {
    void addKey(GrantKey key);

    Optional<GrantKey> findKey(UUID id);

    /** All keys, in no particular order. Scans, and so is only for rounds. */
    List<GrantKey> keys();

    /** Deletes a key. No effect if it does not exist. */
    void deleteKey(UUID id);

    /** Records that sessions had to end. */
    void add(SessionEnd end);

    /** The recorded ends of these accounts' sessions, in no particular order. */
    List<SessionEnd> sessionEnds(Set<AccountId> accounts);

    /** Deletes the records of all accounts from before this time. Reads all of them. */
    void deleteSessionEnds(Instant before);
}
