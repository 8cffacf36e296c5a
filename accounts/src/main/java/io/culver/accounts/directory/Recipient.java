package io.culver.accounts.directory;

import io.culver.model.AccountId;
import io.culver.model.LoginName;

/**
 * Who gets the mail for an address.
 *
 * @param user the main login name of the account
 * @param detail what the address has after its plus sign; empty if there is nothing, or if it
 *     belongs to the account's name
 */
public record Recipient(AccountId account, LoginName user, String detail) {}
