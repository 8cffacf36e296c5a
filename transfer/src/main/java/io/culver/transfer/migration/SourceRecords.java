package io.culver.transfer.migration;

import io.culver.model.AccountId;
import java.io.IOException;
import java.util.Optional;

/** The sources of the accounts that follow another server, from their import to their opening. */
public interface SourceRecords {
    Optional<FollowSource.Recorded> find(AccountId account) throws IOException;

    void put(AccountId account, FollowSource.Recorded source) throws IOException;

    /** Also deletes the other records of imports into the account. */
    void delete(AccountId account) throws IOException;
}
