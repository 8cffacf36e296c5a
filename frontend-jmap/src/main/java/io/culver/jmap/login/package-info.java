/**
 * The logins that requests share, and the accounts of each.
 *
 * <p>HTTP sends the credential with each request, and checking it each time would be slow. So
 * {@code SharedLogins}, where to start reading, keeps one {@code SharedLogin} for each pair of a
 * client's address and an Authorization header. Its key is an HMAC of the pair, not the credential
 * itself. An unknown pair is checked by {@code HttpLogins}; a failure is not remembered.
 *
 * <p>A {@code SharedLogin} has the user's own account and the accounts that others share with them,
 * and lists those again when the list is old. It ends when it is revoked, when its credential
 * expires, or when it exceeds {@code LOGIN_UNUSED} or {@code LOGIN_AGE} of {@code JmapLimits}. The
 * next request then logs in again, and a timer closes the ended logins that get no request.
 *
 * <p>Both classes are thread-safe. Simultaneous first requests wait for each other, and share one
 * login.
 */
@NullMarked
package io.culver.jmap.login;

import org.jspecify.annotations.NullMarked;
