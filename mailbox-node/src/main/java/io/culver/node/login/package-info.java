/** Credentials, logins and sessions. */
@NullMarked
package io.culver.node.login;

import org.jspecify.annotations.NullMarked;
