/**
 * The types that only a user's own account has: identities, submissions, the vacation response,
 * quotas and push subscriptions.
 */
@NullMarked
package io.culver.jmap.user;

import org.jspecify.annotations.NullMarked;
