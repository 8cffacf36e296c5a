/**
 * Moves accounts whole between stores, in {@link io.culver.node.transfer.move.AccountPart}s. {@link
 * io.culver.node.transfer.move.AccountReader} reads them at one service, {@link
 * io.culver.node.transfer.move.AccountWriter} writes them at the other.
 */
@NullMarked
package io.culver.node.transfer.move;

import org.jspecify.annotations.NullMarked;
