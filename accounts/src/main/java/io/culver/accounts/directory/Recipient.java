package io.culver.accounts.directory;

import io.culver.model.AccountId;

/**
 * Who gets the mail for an address.
 *
 * @param detail what the address has after its plus sign; empty if there is nothing, or if it
 *     belongs to the account's name
 */
public record Recipient(AccountId account, String detail) {}
