/** The one row by which the mailbox nodes know how time has passed for their store. */
@NullMarked
package io.culver.mailbox.heartbeat;

import org.jspecify.annotations.NullMarked;
