/**
 * Empties Trash and Junk. The rounds of sweeping pass each account to its node's {@link
 * io.culver.node.admin.expiry.MailExpiry}, which stores an {@code ExpiryCheck} of what it found, so
 * that an account that does not change is loaded only when some of its mail has expired.
 */
@NullMarked
package io.culver.node.admin.expiry;

import org.jspecify.annotations.NullMarked;
