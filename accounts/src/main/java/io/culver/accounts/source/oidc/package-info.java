/**
 * Logins by access tokens of an OpenID provider. {@link
 * io.culver.accounts.source.oidc.OpenIdProvider} verifies a token by the provider's published keys,
 * by introspection, or by both, and {@link io.culver.accounts.source.oidc.ClaimRules} decides
 * whether its claims suffice.
 */
@NullMarked
package io.culver.accounts.source.oidc;

import org.jspecify.annotations.NullMarked;
