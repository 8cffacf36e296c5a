package io.culver.transfer.migration;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.util.Optional;

/** The sources of the accounts that follow another server, from their import to their opening. */
public interface SourceRecords {
    Optional<FollowSource.Recorded> find(AccountId account) throws IOException;

    void put(AccountId account, FollowSource.Recorded source) throws IOException;

    /** Whether {@link #put} encrypts the password. */
    boolean encrypts();

    /** Fails with {@code CANNOT} unless it does. */
    default void requireEncryption() {
        if (!encrypts()) {
            throw new MailException(
                    MailError.CANNOT,
                    "--keep-uids stores the old server's password until 'account open', and needs a key to encrypt it: set culver.mailbox.credential-keys on the mailbox nodes");
        }
    }

    /** Also deletes the other records of imports into the account. */
    void delete(AccountId account) throws IOException;
}
