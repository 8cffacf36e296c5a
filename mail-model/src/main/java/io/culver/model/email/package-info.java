/**
 * An account as JMAP shows it: an email is one content, with all its copies. RFC 8621
 *
 * <p>IMAP shows a message for each copy. JMAP shows one email that is in several mailboxes; start
 * reading at {@code EmailRow}. These types are the vocabulary of JMAP's front end and the mailbox
 * nodes, and depend on neither JSON nor protobuf:
 *
 * <ul>
 *   <li>Reading: {@code EmailRow} and {@code EmailMailbox} are the objects. An {@code EmailQuery}
 *       with its {@code EmailFilter} finds emails.
 *   <li>Changing: {@code NewEmail}, {@code EmailPatch} and {@code MailboxEdit} each describe the
 *       change of one object, and a {@code SetError} refuses one.
 *   <li>Following changes: an {@code EmailState} names a position in the account's log, and {@code
 *       ObjectChanges} lists what has changed since one. Types with few objects have a {@code
 *       HashedState} instead, which needs no log.
 *   <li>A user's own objects: {@code SenderIdentity}, {@code VacationResponse} and {@code
 *       PushSubscription}.
 *   <li>Sending: {@code SubmissionRelay} is the port to the MTA, and {@code MailEnvelope} has the
 *       addresses for it.
 * </ul>
 *
 * <p>{@code ObjectIds} converts ids to the texts that clients see, and {@code EmailLimits} has the
 * bounds that both sides know. {@code Piecewise} is a stream that fetches a content piece by piece,
 * for one thread.
 */
@NullMarked
package io.culver.model.email;

import org.jspecify.annotations.NullMarked;
