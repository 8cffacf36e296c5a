/**
 * Who logged in, from where and with what. {@link io.culver.accounts.history.LoginHistory} records
 * logins in the background, so that no login waits for it.
 */
@NullMarked
package io.culver.accounts.history;

import org.jspecify.annotations.NullMarked;
