package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.Octets;

/** For each account, when Trash and Junk are emptied, and what the last check found in them. */
public interface ExpiryRows {
    /**
     * What is stored of one account.
     *
     * @param lastCheck empty if there was none
     */
    record Stored(ExpirySetting setting, Octets lastCheck) {
        public static final Stored NOTHING = new Stored(ExpirySetting.NONE, Octets.EMPTY);
    }

    Stored find(AccountId account);

    /** Replaces the setting, and keeps the last check. */
    void put(AccountId account, ExpirySetting setting);

    /** Replaces the last check, and keeps the setting. */
    void putCheck(AccountId account, Octets check);

    void delete(AccountId account);
}
