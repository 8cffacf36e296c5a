/**
 * What a provider of plain IMAP need not read: the standby, undo, buckets, webhooks, moves, legal
 * holds, JMAP, restores and spam training.
 *
 * <p>Features may use {@code frame} and {@code admin}. {@code NodeArchitectureTest} lists the few
 * uses in the other direction, and that list can only shrink.
 */
@NullMarked
package io.culver.node.feature;

import org.jspecify.annotations.NullMarked;
