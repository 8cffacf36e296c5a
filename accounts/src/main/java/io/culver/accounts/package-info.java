/**
 * Who has an account, and who may use it. {@link io.culver.accounts.AccountService} creates all
 * objects, once for each mailbox node; they are thread-safe.
 *
 * <p>This module knows no mail: it creates and closes that of an account through the port {@link
 * io.culver.accounts.directory.MailLifecycle}.
 */
@NullMarked
package io.culver.accounts;

import org.jspecify.annotations.NullMarked;
