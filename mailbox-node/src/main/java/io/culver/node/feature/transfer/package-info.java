/**
 * Imports, exports and moves, done by a mailbox node. The module {@code transfer} does the work, as
 * it does for the commands that use the local disk. The packages below this one are the other end:
 * {@code move} reads and writes whole accounts, and {@code follow} keeps an account equal to one on
 * another server.
 */
@NullMarked
package io.culver.node.feature.transfer;

import org.jspecify.annotations.NullMarked;
