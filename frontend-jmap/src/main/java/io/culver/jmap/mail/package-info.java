/**
 * The methods for mailboxes, threads and emails. RFC 8621
 *
 * <p>Start reading at {@code MailMethods.METHODS}, which maps the names of methods to their code. A
 * method is a function from a {@code MailCall} to the JSON of its response. A {@code MailCall} has
 * the arguments, the account that they name, and what the standard methods have in common. The
 * calls of one request share an {@code ApiRequest}. The package {@code user} builds on both.
 *
 * <ul>
 *   <li>Mailboxes: {@code MailboxObjects} gets them, {@code MailboxQuery} filters and sorts the
 *       list of all of them, and {@code MailboxSet} changes them. For another user's account,
 *       {@code UserMailboxes} adds the caller's {@code GuestSubscriptions}.
 *   <li>Emails: {@code EmailQueries} translates queries for the mailbox node, {@code EmailSet}
 *       updates and destroys emails, and {@code EmailCreation} stores composed, imported and copied
 *       ones.
 *   <li>{@code MailMethods} itself answers {@code Email/get}, {@code Thread/get}, {@code
 *       SearchSnippet/get} and each {@code /changes}. {@code BlobMethods} answers {@code Blob/copy}
 *       and {@code Email/parse}.
 *   <li>{@code FilterTree} parses the operators of a filter, for any type.
 * </ul>
 *
 * <p>Methods read an account through {@code AccountEmails}, and change it through {@code
 * EmailChanges}. The mailbox node checks {@code ifInState} with the first change, so a {@code /set}
 * with nothing to change still calls it. The package {@code message} converts messages to JSON, and
 * {@code compose} does the reverse.
 *
 * <p>Objects here live for one call or one request, on the thread of that request, and need no
 * locks.
 */
@NullMarked
package io.culver.jmap.mail;

import org.jspecify.annotations.NullMarked;
