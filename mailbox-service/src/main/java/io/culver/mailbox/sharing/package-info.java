/**
 * Finds the users whom access control lists name, and the mailboxes that others share with a user.
 * RFC 4314
 */
@NullMarked
package io.culver.mailbox.sharing;

import org.jspecify.annotations.NullMarked;
