/**
 * The emails, threads and mailboxes of JMAP, computed from the states of an account. RFC 8621
 *
 * <p>An account stores messages in mailboxes, as IMAP shows them. JMAP's email is all copies with
 * one email id, and nothing more is stored for it. So both protocols read the same state, and write
 * the same kinds of entries.
 *
 * <p>For reading, start at {@code EmailView}: one state of an account as one user sees it.
 *
 * <ul>
 *   <li>{@code EmailViews} finds the present view, or the earlier one that a client's state names.
 *   <li>{@code Difference} compares two views, for the methods that return changes.
 *   <li>{@code MailboxCounts} counts the emails and threads of mailboxes. {@code EmailViews} caches
 *       the result, and updates it from a difference.
 * </ul>
 *
 * <p>For writing, start at {@code EmailPlan}. {@code EmailChangeCalls} (package {@code grpc})
 * creates a plan for each call: {@code EmailPatches} changes and destroys emails, {@code
 * EmailAddition} adds one, and {@code MailboxEdits} changes mailboxes. The account's owner has the
 * plan decide on the present state, and commits the requests that it adds. If another commit comes
 * first, the plan decides again. What does not fit into one commit follows in further ones. Queries
 * are in package {@code search}.
 *
 * <p>A view does not change, and {@code EmailViews} is thread-safe. A plan is for one call.
 */
@NullMarked
package io.culver.mailbox.email;

import org.jspecify.annotations.NullMarked;
