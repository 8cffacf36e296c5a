/**
 * Finds out who logs in. {@link io.culver.accounts.login.Authenticator} passes each kind of
 * credential to the class that verifies it.
 */
@NullMarked
package io.culver.accounts.login;

import org.jspecify.annotations.NullMarked;
