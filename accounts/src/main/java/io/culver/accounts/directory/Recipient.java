package io.culver.accounts.directory;

import io.culver.model.AccountId;
import io.culver.model.LoginName;

/**
 * Who gets the mail for an address.
 *
 * @param user the main login name of the account
 * @param detail what the address has after its plus sign; empty if there is nothing, or if it
 *     belongs to the account's name
 * @param isCatchAll whether the address is nobody's, and the account takes such mail for its domain
 */
public record Recipient(AccountId account, LoginName user, String detail, boolean isCatchAll) {
    Recipient(AccountId account, LoginName user, String detail) {
        this(account, user, detail, false);
    }
}
