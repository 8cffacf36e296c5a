/**
 * Moves accounts gradually, and already loaded, when a node joins or stops. A node has one {@link
 * io.culver.mailbox.handover.Handover}, which changes its {@link
 * io.culver.mailbox.handover.OwnWeight}; all callers follow that.
 */
@NullMarked
package io.culver.mailbox.handover;

import org.jspecify.annotations.NullMarked;
