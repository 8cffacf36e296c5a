package io.culver.mailbox.store;

import io.culver.model.AccountId;
import java.util.Optional;

/**
 * The accounts whose past is kept for a time of their own. Not part of the account's log: versions
 * that do not know these settings still serve the accounts.
 */
public interface RetentionSettings {
    /** The setting that was stored last; absent if there never was one. */
    Optional<RetentionSetting> find(AccountId account);

    /** Stores a setting in place of an earlier one. */
    void put(AccountId account, RetentionSetting setting);

    void delete(AccountId account);

    /** The setting by which the past is kept. At a standby, it is longer than the stored one. */
    Optional<RetentionSetting> inForce(AccountId account);
}
