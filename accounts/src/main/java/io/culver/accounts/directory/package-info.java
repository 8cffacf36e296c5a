/**
 * Accounts with their names and groups. {@link io.culver.accounts.directory.Accounts} creates and
 * changes them, {@link io.culver.accounts.directory.AccountDeletion} deletes them, and {@link
 * io.culver.accounts.directory.Recipients} finds the account of a mail address.
 */
@NullMarked
package io.culver.accounts.directory;

import org.jspecify.annotations.NullMarked;
