/**
 * Web Push: notifies the devices of a user that the state of an account has changed. RFC 8620 §7.2
 *
 * <p>{@code PushSubscriptions} stores the subscriptions in the registry. One gets pushes once its
 * client has returned the code that was pushed to it. {@code PushExpiry} erases those that have
 * expired.
 *
 * <p>Start at {@code PushSender} to follow a change:
 *
 * <ol>
 *   <li>It sees each commit of this node. Unless the account has a {@code PushMark}, it does
 *       nothing, so accounts without subscriptions cost no read.
 *   <li>{@code PushedStates} names the JMAP types that the commit has changed.
 *   <li>After the commit, {@code PushThreads} passes these to a thread for the account. Changes
 *       that arrive while that thread works or pauses become one push.
 *   <li>{@code OwedPushes} remembers which types each subscription still lacks, and tries again
 *       after a refusal.
 *   <li>{@code PushCalls} posts the new states to the push service, with a token that {@code
 *       VapidKey} signs. {@code PushCipher} encrypts them if the client has given keys.
 * </ol>
 *
 * <p>{@code GuestPushSender} does the same for the users with whom an account shares mailboxes.
 * {@code PushGuests} lists them, and {@code SharedChange} decides whom a change concerns.
 *
 * <p>Pushes are sent at best effort. A commit never waits for one, and what is owed is only in
 * memory: a push can be dropped, and the next change is pushed again. Each {@code OwedPushes} is
 * confined to one thread.
 */
@NullMarked
package io.culver.node.feature.jmap.push;

import org.jspecify.annotations.NullMarked;
