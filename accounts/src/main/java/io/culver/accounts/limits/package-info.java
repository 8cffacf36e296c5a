/** The bounds of accounts and logins, and the errors for callers that exceed them. */
@NullMarked
package io.culver.accounts.limits;

import org.jspecify.annotations.NullMarked;
