/** Mailboxes, and who shares them. */
@NullMarked
package io.culver.node.mailbox;

import org.jspecify.annotations.NullMarked;
