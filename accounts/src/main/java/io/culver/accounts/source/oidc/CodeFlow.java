package io.culver.accounts.source.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.claims.ACR;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.LoginMethod;
import io.culver.accounts.source.Outage;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.minidev.json.JSONObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logins of browsers at the provider. No node keeps anything: the browser has the verifier, from
 * which state and nonce follow. OpenID Connect Core 1.0 §3.1, RFC 7636
 */
public final class CodeFlow implements LoginMethod {
    /** The name of the login method. */
    public static final String METHOD = "openid";

    private static final Logger log = LoggerFactory.getLogger(CodeFlow.class);

    /** How long ago a user who logs in anew may have been authenticated. */
    private static final Duration ANEW = Duration.ofMinutes(2);

    private final OpenIdConfig config;
    private final Registration client;
    private final ProviderMetadata metadata;
    private final ProviderRequests requests;
    private final IDTokenValidator tokens;
    private final Clock clock;
    private final Outage outage;

    /**
     * The console as a client of the provider.
     *
     * @param secret empty for a public client
     */
    public record Registration(String id, Secret secret, List<String> scopes, URI redirect) {}

    CodeFlow(
            OpenIdConfig config,
            Registration client,
            ProviderMetadata metadata,
            ProviderRequests requests,
            JWSKeySelector<SecurityContext> keys,
            Clock clock) {
        this.config = config;
        this.client = client;
        this.metadata = metadata;
        this.requests = requests;
        this.clock = clock;
        tokens =
                new IDTokenValidator(
                        new Issuer(config.issuer()), new ClientID(client.id), keys, null);
        outage = new Outage(log, config.issuer().toString());
    }

    /** Whether the settings accept only certain contexts or methods, such as a second factor. */
    public boolean demandsFactor() {
        return !config.contexts().isEmpty() || !config.methods().isEmpty();
    }

    /**
     * Where the browser logs in. Fails with {@code UNAVAILABLE}.
     *
     * @param isAnew whether the provider must authenticate the user again
     */
    public URI begin(String verifier, boolean isAnew) {
        var scope = new Scope("openid");
        client.scopes.forEach(scope::add);
        var request =
                new AuthenticationRequest.Builder(
                                ResponseType.CODE, scope, new ClientID(client.id), client.redirect)
                        .state(new State(state(verifier)))
                        .nonce(nonce(verifier))
                        .codeChallenge(new CodeVerifier(verifier), CodeChallengeMethod.S256);
        if (!config.contexts().isEmpty()) {
            request.acrValues(config.contexts().stream().map(ACR::new).toList());
        }
        if (isAnew) {
            request.prompt(Prompt.Type.LOGIN).maxAge(0);
        }
        try {
            return request.endpointURI(metadata.endpoint("authorization_endpoint")).build().toURI();
        } catch (IOException | IllegalArgumentException e) {
            throw away(e);
        }
    }

    public static String newVerifier() {
        return new CodeVerifier().getValue();
    }

    /**
     * What a browser has brought back. Fails with {@code AUTHENTICATION_FAILED} unless this browser
     * has begun that login.
     */
    public static Credential credential(
            Secret code, String state, String verifier, boolean isAnew) {
        if (!verifier.matches("[\\w-]{43}")
                || !state(verifier).equals(state)
                || new String(code.reveal(), StandardCharsets.UTF_8).isBlank()) {
            throw ClaimRules.refusal("The login was not begun in this browser");
        }
        return new Credential(
                METHOD,
                Optional.empty(),
                List.of(code, Secret.of(verifier), Secret.of(String.valueOf(isAnew))));
    }

    @Override
    public ExternalUser verify(Credential credential) {
        try {
            OIDCTokens issued = redeem(credential.text(0), credential.text(1));
            JWTClaimsSet claims =
                    tokens.validate(issued.getIDToken(), nonce(credential.text(1)))
                            .toJWTClaimsSet();
            long earliest = clock.instant().minus(ANEW).getEpochSecond();
            if (Boolean.parseBoolean(credential.text(2))
                    && !(claims.getClaim("auth_time") instanceof Number time
                            && time.longValue() >= earliest)) {
                throw ClaimRules.refusal("The provider has not authenticated the user again");
            }
            JWTClaimsSet all = completed(claims, issued);
            outage.end();
            var rules = new ClaimRules(config, clock);
            return new ExternalUser(
                    rules.checkUser(all),
                    config.addsAccounts(),
                    Optional.empty(),
                    rules.groups(all));
        } catch (BadJOSEException | JOSEException e) {
            throw ClaimRules.refusal(String.valueOf(e.getMessage()));
        } catch (IOException | ParseException | IllegalArgumentException e) {
            throw away(e);
        }
    }

    /** RFC 6749 §4.1.3, §5.2 */
    private OIDCTokens redeem(String code, String verifier) throws IOException, ParseException {
        URI endpoint = metadata.endpoint("token_endpoint");
        var id = new ClientID(client.id);
        var grant =
                new AuthorizationCodeGrant(
                        new AuthorizationCode(code), client.redirect, new CodeVerifier(verifier));
        String secret = new String(client.secret.reveal(), StandardCharsets.UTF_8);
        var form =
                (secret.isEmpty()
                                ? new TokenRequest.Builder(endpoint, id, grant)
                                : new TokenRequest.Builder(
                                        endpoint,
                                        new ClientSecretBasic(
                                                id,
                                                new com.nimbusds.oauth2.sdk.auth.Secret(secret)),
                                        grant))
                        .build()
                        .toHTTPRequest();
        var request =
                HttpRequest.newBuilder(endpoint)
                        .POST(HttpRequest.BodyPublishers.ofString(form.getBody()));
        form.getHeaderMap().forEach((name, values) -> request.header(name, values.getFirst()));
        Map<String, Object> response = requests.send(request, Set.of(200, 400));
        if (OAuth2Error.INVALID_GRANT_CODE.equals(response.get("error"))) {
            throw ClaimRules.refusal("The code was used, has expired, or is of another login");
        }
        if (!response.containsKey("id_token")) {
            throw new IOException(endpoint + " returns no ID token: " + response.get("error"));
        }
        return OIDCTokenResponse.parse(new JSONObject(response)).getOIDCTokens();
    }

    /**
     * Adds the claims that a provider returns only on request. OpenID Connect Core 1.0 §5.3.2, §5.4
     */
    private JWTClaimsSet completed(JWTClaimsSet claims, OIDCTokens issued) throws IOException {
        if (Stream.of(config.userClaim(), config.groupsClaim())
                .allMatch(it -> it.isEmpty() || claims.getClaim(it) != null)) {
            return claims;
        }
        Map<String, Object> more =
                requests.send(
                        HttpRequest.newBuilder(metadata.endpoint("userinfo_endpoint"))
                                .header(
                                        "Authorization",
                                        issued.getAccessToken().toAuthorizationHeader()));
        if (!claims.getSubject().equals(more.get("sub"))) {
            throw ClaimRules.refusal("The provider returns the claims of another user");
        }
        var all = new JWTClaimsSet.Builder();
        more.forEach(all::claim);
        claims.getClaims().forEach(all::claim);
        return all.build();
    }

    private MailException away(Exception cause) {
        outage.begin(cause);
        return ProviderMetadata.unavailable();
    }

    private static String state(String verifier) {
        return derived("state", verifier);
    }

    private static Nonce nonce(String verifier) {
        return new Nonce(derived("nonce", verifier));
    }

    private static String derived(String use, String verifier) {
        return CodeChallenge.compute(CodeChallengeMethod.S256, new CodeVerifier(use + verifier))
                .getValue();
    }
}
