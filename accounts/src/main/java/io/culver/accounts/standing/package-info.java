/**
 * Whether an account is in good standing: the one answer for logins, renewals, senders and shares.
 */
@NullMarked
package io.culver.accounts.standing;

import org.jspecify.annotations.NullMarked;
