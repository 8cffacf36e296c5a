/**
 * What a login is made of: the {@link io.culver.model.login.LoginRequest} that a front end sends,
 * with the {@link io.culver.model.login.Credential} of one mechanism, and the {@link
 * io.culver.model.login.Identity} that the mailbox service returns. A login with a password is also
 * a {@link io.culver.model.login.LoginAttempt}, which may have to wait.
 */
@NullMarked
package io.culver.model.login;

import org.jspecify.annotations.NullMarked;
