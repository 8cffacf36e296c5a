package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** Logins by access tokens of an OpenID provider. */
@Singleton
public record OidcSettings(
        @Property(name = "culver.oidc.issuer") String issuer,
        @Property(name = "culver.oidc.authority") String authority,
        @Property(name = "culver.oidc.audience") String audience,
        @Property(name = "culver.oidc.scope") String scope,
        @Property(name = "culver.oidc.acr") String acr,
        @Property(name = "culver.oidc.amr") String amr,
        @Property(name = "culver.oidc.user-claim") String userClaim,
        @Property(name = "culver.oidc.groups-claim") String groupsClaim,
        @Property(name = "culver.oidc.add-accounts") boolean addAccounts,
        @Property(name = "culver.oidc.end-sessions") boolean endSessions,
        @Property(name = "culver.oidc.link-accounts") boolean linkAccounts,
        @Property(name = "culver.oidc.introspection") String introspection,
        @Property(name = "culver.oidc.client-id") String clientId,
        @Property(name = "culver.oidc.client-secret-file") String clientSecretFile) {}
