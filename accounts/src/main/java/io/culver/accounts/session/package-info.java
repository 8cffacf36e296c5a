/**
 * Sessions that have logged in. {@link io.culver.accounts.session.Grants} signs a grant for each
 * login, which every node can check and renew, as all nodes share the keys. {@link
 * io.culver.accounts.session.RevokedLogins} ends sessions whose credential is no longer valid.
 */
@NullMarked
package io.culver.accounts.session;

import org.jspecify.annotations.NullMarked;
