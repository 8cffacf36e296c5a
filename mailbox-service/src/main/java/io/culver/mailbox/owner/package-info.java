/**
 * Owners of accounts: each keeps one account's state in memory, answers reads from it and commits
 * changes to the account's log.
 *
 * <p>{@link io.culver.mailbox.owner.AccountOwners} creates an {@link
 * io.culver.mailbox.owner.AccountOwner} when its account is first used, and evicts those used least
 * recently when memory runs short. An owner has a {@code Timeline} (the log as far as it was read),
 * a {@code CommitQueue} (which groups concurrent requests into one commit), and a {@code
 * Checkpointer} (which stores the state from time to time, and deletes what is no longer needed).
 * Closing the owners finishes running requests and writes checkpoints, as far as time permits.
 *
 * <p>An owner passes requests to its {@code AccountRequests}, and questions about what has changed
 * to {@code AccountChanges}. Three classes serve all accounts of the node, whether they are in
 * memory or not: {@code AccountListeners}, {@code AccountStatuses} and {@code AccountRetention}.
 *
 * <p>Several nodes may own the same account at once. That is slower, but correct: the node that
 * loses the race for the head of the log reads the entries that it missed, applies its requests to
 * the new state and retries.
 */
@NullMarked
package io.culver.mailbox.owner;

import org.jspecify.annotations.NullMarked;
