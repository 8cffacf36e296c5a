/** Mailboxes, and who shares them. */
@NullMarked
package io.culver.operations.mailbox;

import org.jspecify.annotations.NullMarked;
