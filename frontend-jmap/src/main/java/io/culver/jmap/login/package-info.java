/** The logins that requests share, and the accounts of each. */
@NullMarked
package io.culver.jmap.login;

import org.jspecify.annotations.NullMarked;
