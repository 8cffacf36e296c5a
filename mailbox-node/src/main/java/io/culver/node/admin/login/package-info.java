/** Credentials, logins and sessions. */
@NullMarked
package io.culver.node.admin.login;

import org.jspecify.annotations.NullMarked;
