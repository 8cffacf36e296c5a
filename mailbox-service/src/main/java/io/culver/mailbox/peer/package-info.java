/** The port to the other mailbox nodes. */
@NullMarked
package io.culver.mailbox.peer;

import org.jspecify.annotations.NullMarked;
