/** Credentials, logins and sessions. */
@NullMarked
package io.culver.operations.login;

import org.jspecify.annotations.NullMarked;
