/**
 * Work that a node repeats in the background. A {@link io.culver.mailbox.round.Round} describes one
 * kind of work, and {@link io.culver.mailbox.round.Rounds} is the only loop that repeats it. ADR
 * 0068
 */
@NullMarked
package io.culver.mailbox.round;

import org.jspecify.annotations.NullMarked;
