/**
 * Teaches the spam filter what users move into Junk and out of it. The account's log is the queue.
 *
 * <p>A node with a filter has one {@link io.culver.mailbox.spam.SpamLearning}. Before a commit with
 * a lesson, {@code StoredPositions} makes sure that the account has a row with the filter's
 * position in its log. Afterwards the account joins the {@code WaitingAccounts}, from which a few
 * senders take it for its {@code Turns}: they read its {@code Lessons} from the log, send them, and
 * move the position. The row is deleted at the end of the log. {@code PositionListing} finds rows
 * that a crash has left.
 */
@NullMarked
package io.culver.mailbox.spam;

import org.jspecify.annotations.NullMarked;
