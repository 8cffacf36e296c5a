/**
 * Sends the mail of users through the relay. RFC 8621 §7
 *
 * <p>Start at {@code EmailSender}, which does all of this on the thread of the call:
 *
 * <ol>
 *   <li>{@code SendingRights} decides whether the login may send, and under which addresses.
 *   <li>{@code OutgoingHeader} reads the header of the stored email. From, Sender and the sender of
 *       the envelope must be addresses of the account.
 *   <li>{@code SentCounts} adds the recipients to the account's count of the last hour, or refuses
 *       them.
 *   <li>The message is streamed to the relay, without its Bcc fields.
 * </ol>
 *
 * <p>The relay trusts the node, so only these checks keep a user from sending as somebody else.
 * Nothing is queued: if the relay is unavailable, the call fails, and the recipients are not
 * counted.
 */
@NullMarked
package io.culver.node.feature.jmap.send;

import org.jspecify.annotations.NullMarked;
