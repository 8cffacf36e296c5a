package io.culver.accounts.source.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.LinkedSubjects;
import io.culver.accounts.source.Outage;
import io.culver.model.SignOnRefusal;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the user of a valid token. Claims that the token lacks are requested from the provider's
 * UserInfo endpoint. OpenID Connect Core 1.0 §5.3.2, §5.4
 */
record TokenUsers(
        OpenIdConfig config,
        ClaimRules rules,
        ProviderMetadata metadata,
        ProviderRequests requests,
        Outage outage) {
    /** The statuses by which the endpoint says that a token is not for it. RFC 6750 §3.1 */
    private static final Set<Integer> NOT_FOR_IT = Set.of(400, 401, 403);

    private interface Request {
        Optional<Map<String, Object>> send() throws IOException;
    }

    /** Fails with {@code AUTHENTICATION_FAILED}; {@code UNAVAILABLE}. */
    ExternalUser ofIdToken(JWTClaimsSet claims, String accessToken) {
        Request more = () -> request(accessToken).map(it -> requireAbout(claims, it));
        return find(List.of(claims.getClaims()), more, Optional.empty());
    }

    /**
     * The same for the token of a mail program, which may be meant for Culver alone.
     *
     * @param known the token's claims, then those of its introspection
     */
    ExternalUser ofAccessToken(JWTClaimsSet claims, List<Map<String, Object>> known, String token) {
        Optional<Instant> expires =
                Optional.ofNullable(claims.getExpirationTime())
                        .filter(_ -> config.endsSessions())
                        .map(Date::toInstant);
        return find(known, () -> requestIfAllowed(claims, token), expires);
    }

    private ExternalUser find(
            List<Map<String, Object>> known, Request more, Optional<Instant> expires) {
        var groups = new GroupsClaim(config.groupsClaim());
        List<Map<String, Object>> all = new ArrayList<>(known);
        boolean hasFailed = false;
        boolean lacksUser =
                rules.lacksUser(known) || (config.linksAccounts() && subject(known).isEmpty());
        if (lacksUser || groups.isLacking(known)) {
            try {
                more.send().ifPresent(all::add);
            } catch (IOException | IllegalArgumentException e) {
                outage.begin(e);
                if (lacksUser) {
                    throw ProviderRequests.cause(e).refusal();
                }
                hasFailed = true;
            }
        }
        var user =
                new ExternalUser(
                        rules.user(all), config.addsAccounts(), expires, groups.in(all, hasFailed));
        if (!config.linksAccounts()) {
            return user;
        }
        // Without an id, nothing tells a user from a later one with their name.
        return user.withSubject(
                Optional.of(subject(all).orElseThrow(() -> SignOnRefusal.NO_NAME.ending("sub"))));
    }

    /** UserInfo names no client, so its id counts together with the token's claims. */
    private Optional<LinkedSubjects.Subject> subject(List<Map<String, Object>> statements) {
        Map<String, Object> merged = new HashMap<>();
        for (Map<String, Object> statement : statements) {
            statement.forEach(merged::putIfAbsent);
            Optional<LinkedSubjects.Subject> found = subject(merged);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /**
     * The id that is the same in the tokens of all clients. Entra ID has it in {@code oid}, and
     * Okta's access tokens in {@code uid}.
     */
    private Optional<LinkedSubjects.Subject> subject(Map<String, Object> token) {
        String issuer = config.issuer().toString();
        if (metadata.hasOnlyPairwiseSubjects()
                || (token.containsKey("oid") && token.containsKey("tid"))) {
            // Without oid, a user is known only to each client.
            List<String> client =
                    Stream.of("aud", "azp", "appid", "client_id")
                            .map(it -> String.valueOf(token.get(it)))
                            .toList();
            Optional<LinkedSubjects.Subject> ofClient =
                    id(token, "sub")
                            .map(it -> new LinkedSubjects.Subject(issuer, client.toString(), it));
            return id(token, "oid")
                    .map(it -> new LinkedSubjects.Subject(issuer, it))
                    .or(() -> ofClient);
        }
        boolean isOfOkta =
                token.containsKey("uid")
                        && (token.containsKey("cid")
                                || String.valueOf(token.get("sub")).contains("@"));
        return id(token, isOfOkta ? "uid" : "sub")
                .map(it -> new LinkedSubjects.Subject(issuer, it));
    }

    private static Optional<String> id(Map<String, Object> token, String claim) {
        return Optional.ofNullable(token.get(claim))
                .map(Object::toString)
                .filter(it -> !it.isBlank());
    }

    private Optional<Map<String, Object>> requestIfAllowed(JWTClaimsSet claims, String token)
            throws IOException {
        Set<Object> scopes = ClaimRules.scopes(claims);
        if (!scopes.isEmpty() && !scopes.contains("openid")) {
            return Optional.empty();
        }
        try {
            return request(token).filter(it -> isAbout(claims, it));
        } catch (ProviderRequests.WrongResponse e) {
            if (NOT_FOR_IT.contains(e.status())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Empty if the provider has no such endpoint. */
    private Optional<Map<String, Object>> request(String token) throws IOException {
        Optional<URI> endpoint = metadata.optionalEndpoint("userinfo_endpoint");
        // The error about a header with other characters would have the token in its text.
        if (endpoint.isEmpty() || !token.matches("[!-~]+")) {
            return Optional.empty();
        }
        var request = HttpRequest.newBuilder(endpoint.get());
        Map<String, Object> response =
                requests.send(request.header("Authorization", "Bearer " + token));
        outage.end();
        return Optional.of(response);
    }

    private static Map<String, Object> requireAbout(
            JWTClaimsSet token, Map<String, Object> response) {
        if (!isAbout(token, response)) {
            throw SignOnRefusal.OTHER_USER.refusal();
        }
        return response;
    }

    /** Okta's access tokens have the user's name in {@code sub}, and their id in {@code uid}. */
    private static boolean isAbout(JWTClaimsSet token, Map<String, Object> response) {
        return response.get("sub") instanceof String subject
                && (token.getSubject() == null
                        || subject.equals(token.getSubject())
                        || subject.equals(token.getClaim("uid")));
    }
}
