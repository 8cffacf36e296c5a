/**
 * Moves accounts whole between stores, in {@link
 * io.culver.node.feature.transfer.move.AccountPart}s. {@link
 * io.culver.node.feature.transfer.move.AccountReader} reads them at one service, {@link
 * io.culver.node.feature.transfer.move.AccountWriter} writes them at the other.
 */
@NullMarked
package io.culver.node.feature.transfer.move;

import org.jspecify.annotations.NullMarked;
