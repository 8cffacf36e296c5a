/**
 * Imports, exports and moves, done by a mailbox node. The module {@code transfer} does the work, as
 * it does for the commands that use the local disk.
 */
@NullMarked
package io.culver.node.transfer;

import org.jspecify.annotations.NullMarked;
