/**
 * What all receivers of the logs share: the spam filter, and the receivers of events. The account's
 * log is the queue.
 *
 * <p>Before a commit that a receiver wants, {@code StoredPositions} makes sure that the account has
 * a row with the receiver's position. Afterwards the account joins the {@code WaitingAccounts},
 * from which a few {@code Senders} take it for its {@code AccountSender}. The row is deleted at the
 * end of the log. {@code PositionListing} finds rows that a crash has left.
 */
@NullMarked
package io.culver.mailbox.receiver;

import org.jspecify.annotations.NullMarked;
