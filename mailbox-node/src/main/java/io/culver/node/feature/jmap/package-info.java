/**
 * The topic of JMAP: what a user has besides mailboxes and emails. These are uploads, sending,
 * vacation responses and Web Push.
 *
 * <p>The node does not speak JMAP. A front end parses the request, and calls two gRPC services:
 * {@code Emails} for mailboxes and emails (see {@code io.culver.mailbox.email}), and {@code
 * JmapUsers}, which this topic adds.
 *
 * <ul>
 *   <li>{@code grpc} has that service. Start there to follow a request.
 *   <li>{@code send} checks an email, and passes it to the relay.
 *   <li>{@code push} stores subscriptions, and notifies them of commits.
 * </ul>
 *
 * <p>{@code JmapTopic} builds these objects, and those for uploads ({@code UploadedBlobs}) and
 * vacation responses ({@code VacationNotes}). It also registers them for commits, for changed
 * names, for revoked credentials and for the erasure of an account.
 */
@NullMarked
package io.culver.node.feature.jmap;

import org.jspecify.annotations.NullMarked;
