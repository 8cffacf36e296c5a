/** Mailboxes, and who shares them. */
@NullMarked
package io.culver.node.admin.mailbox;

import org.jspecify.annotations.NullMarked;
