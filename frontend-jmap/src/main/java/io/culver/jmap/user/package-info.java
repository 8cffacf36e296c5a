/**
 * The types that only a user's own account has: identities, submissions, the vacation response,
 * quotas and push subscriptions.
 *
 * <p>{@code Submissions}, {@code Vacations} and {@code Quotas} are one capability each, and list
 * its methods in {@code METHODS}. Those of {@code Submissions} include the methods of {@code
 * Identities}. The first two capabilities are offered only if there is a relay. {@code PushMethods}
 * belongs to the core capability, and its calls name no account.
 *
 * <p>Start reading at {@code Quotas}, and then {@code FewObjects}. An account has few identities
 * and quotas, and one vacation response, so a call reads all objects of its type, and {@code
 * FewObjects} answers the standard methods from that list. Their state is a {@code HashedState},
 * which has a hash of each object, so {@code /changes} needs no history. Submissions are not kept:
 * their list is always empty.
 *
 * <p>Identities are stored as annotations of the account. Sending, the vacation response and push
 * subscriptions are calls to a mailbox node, through {@code UserServices}. Nothing here is kept
 * between requests.
 */
@NullMarked
package io.culver.jmap.user;

import org.jspecify.annotations.NullMarked;
