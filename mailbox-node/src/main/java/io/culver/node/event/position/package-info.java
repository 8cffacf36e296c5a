/**
 * The row that all receivers of an account share. {@link
 * io.culver.node.event.position.SharedPositions} keeps an {@code OpenRow} for each account that is
 * in use. ADR 0072
 */
@NullMarked
package io.culver.node.event.position;

import org.jspecify.annotations.NullMarked;
