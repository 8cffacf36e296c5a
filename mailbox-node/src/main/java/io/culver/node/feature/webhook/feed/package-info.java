/**
 * Events: what happens in accounts, for programs outside. They are not stored, but made from the
 * account's log and from the alarms in its login history whenever they are read.
 *
 * <p>A node has one {@link io.culver.node.feature.webhook.feed.Feeds}, which knows the {@code
 * StoredReceivers}. Each receiver has a {@code Feed} for each {@code EventSource}, and in it
 * {@linkplain io.culver.mailbox.receiver positions} like those of the spam filter. {@code
 * EventCalls} send the events to a receiver's address; a receiver without one fetches them by an
 * {@code EventStream}.
 */
@NullMarked
package io.culver.node.feature.webhook.feed;

import org.jspecify.annotations.NullMarked;
