package io.culver.accounts.source.oidc;

import io.culver.model.Secret;
import java.net.URI;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * An OpenID provider, and which of its tokens are accepted.
 *
 * @param issuer the provider's issuer identifier, below which it publishes its metadata
 * @param trust for connections to the provider
 * @param audiences a token must be for one of them
 * @param scopes a token must have all of them
 * @param contexts the authentication contexts ({@code acr}) of which a token must have one; any
 *     suffices if empty
 * @param methods the authentication methods ({@code amr}) of which a token must have one; any
 *     suffices if empty
 * @param userClaim the claim with the login name
 * @param groupsClaim the claim with the user's groups; empty if Culver keeps them
 * @param client the name and secret of this service at the provider, for introspection
 * @param addsAccounts whether users without an account get one
 * @param endsSessions whether a session ends when its token expires
 * @param linksAccounts whether an account refuses a later user with the same name
 */
public record OpenIdConfig(
        URI issuer,
        SSLContext trust,
        Set<String> audiences,
        Set<String> scopes,
        Set<String> contexts,
        Set<String> methods,
        String userClaim,
        String groupsClaim,
        Introspection introspection,
        Client client,
        boolean addsAccounts,
        boolean endsSessions,
        boolean linksAccounts) {
    public OpenIdConfig {
        audiences = Set.copyOf(audiences);
        scopes = Set.copyOf(scopes);
        contexts = Set.copyOf(contexts);
        methods = Set.copyOf(methods);
    }

    /** Which tokens the provider is asked about. RFC 7662 */
    public enum Introspection {
        NEVER,
        /** Those that only the provider can read. */
        OPAQUE,
        /** All, so that revoked tokens are refused. */
        ALWAYS
    }

    /** The name and secret by which the provider knows this service. */
    public record Client(String id, Secret secret) {}
}
