/**
 * How a standby follows its primary.
 *
 * <p>A standby has a <em>time of completeness</em>: it has each change that the primary
 * acknowledged before that time, except in the accounts and records that it names as left out.
 * Passes advance that time. Start at {@code StandbyPass}, which works on the parts that belong to
 * its node:
 *
 * <ol>
 *   <li>It requests the list of changes, and adds some of what is left out, to try it again. {@code
 *       PassWork} divides these into an {@code Assignment} for each call, which {@code Fetchers}
 *       sends to the node of its accounts.
 *   <li>There, {@code BatchTurns} calls the primary, and gives each account an {@code AccountTurn},
 *       which decides on a {@code Verdict}. {@code AccountCopy} then writes in three steps. {@code
 *       LogCopy} appends the primary's entries unchanged, and fetches their messages with {@code
 *       ContentCopy}. {@code RecordCopy} writes what the account has besides its log, and {@code
 *       NameCopy} its names. These come last, so a first copy cannot be found by name before it has
 *       its log. A record that is no account needs only {@code RecordCopy}.
 *   <li>It stores the time at which it began, if the primary's list was whole and everything has
 *       been compared.
 *   <li>It confirms the changes, so that the primary no longer lists them.
 * </ol>
 *
 * <p>A failure of one account leaves that account out, and the pass continues. A {@code
 * LinkFailure} ends the pass, and the next one gets the same changes again.
 *
 * <p>{@code Comparison} finds what is not listed: all accounts of a new standby, and later any
 * difference. It copies no account itself, but has the primary list what differs for the next pass.
 * Each pass leaves a random value at both sites. If these do not match, one store was set back, and
 * the time does not advance until everything is compared again.
 *
 * <p>{@code StandbyCommands} has the operator's commands, such as following, pausing and promoting.
 * {@code StandbyNode} gives all these classes the node's store, its clock and the connection to the
 * primary.
 *
 * <p>{@code RunningTurns} bounds the turns of a node, and lets slow ones continue after their pass.
 * Their writes run as {@code StandbyWork.FOLLOWING}, which the store refuses once the site is
 * paused or promoted.
 */
@NullMarked
package io.culver.node.feature.standby.follower;

import org.jspecify.annotations.NullMarked;
