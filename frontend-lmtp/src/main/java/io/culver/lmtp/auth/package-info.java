/**
 * Tells MTAs who a user is, by Dovecot's authentication protocol, version 1.2. Each connection has
 * an {@link io.culver.lmtp.auth.AuthSession} that reads its lines. Each login is a {@code Login} on
 * a thread of its own, so none waits for another.
 */
@NullMarked
package io.culver.lmtp.auth;

import org.jspecify.annotations.NullMarked;
