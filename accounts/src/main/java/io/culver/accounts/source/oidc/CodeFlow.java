package io.culver.accounts.source.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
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
import io.culver.accounts.source.oidc.ProviderRequests.WrongResponse;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.SignOnRefusal;
import io.culver.model.login.Credential;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;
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

    /** It authenticates nobody anew, and may write its name in ID tokens without the scheme. */
    private static final URI GOOGLE = URI.create("https://accounts.google.com");

    /** The errors of a token request that are about the client. RFC 6749 §5.2 */
    private static final Set<String> CLIENT_ERRORS =
            Set.of("invalid_client", "unauthorized_client");

    private final OpenIdConfig config;
    private final TokenUsers users;
    private final Registration client;
    private final ProviderMetadata metadata;
    private final ProviderRequests requests;
    private final JWSKeySelector<SecurityContext> keys;
    private final Clock clock;
    private final Outage outage;

    /**
     * The console as a client of the provider.
     *
     * @param secret empty for a public client
     * @param acceptsSession whether a user's session at the provider counts as a new authentication
     */
    public record Registration(
            String id, Secret secret, List<String> scopes, URI redirect, boolean acceptsSession) {}

    CodeFlow(
            TokenUsers users,
            Registration client,
            JWSKeySelector<SecurityContext> keys,
            Clock clock) {
        this.users = users;
        this.client = client;
        this.keys = keys;
        this.clock = clock;
        config = users.config();
        metadata = users.metadata();
        requests = users.requests();
        outage = new Outage(log, config.issuer().toString());
    }

    /** Whether the settings accept only certain contexts or methods, such as a second factor. */
    public boolean demandsFactor() {
        return !config.contexts().isEmpty() || !config.methods().isEmpty();
    }

    /**
     * Whether the provider can be made to authenticate a user again, as far as the settings show.
     */
    public boolean authenticatesAnew() {
        return !client.acceptsSession && !config.issuer().equals(GOOGLE);
    }

    /**
     * Where the browser logs in. Fails with {@code UNAVAILABLE}.
     *
     * @param isAnew whether the provider must authenticate the user again
     * @param maxAge in seconds; it must do so if the last authentication is older
     */
    public URI begin(String verifier, boolean isAnew, Optional<Integer> maxAge) {
        metadata.requireReachable();
        var scope = new Scope("openid");
        client.scopes.forEach(scope::add);
        if (config.linksAccounts() && metadata.hasOnlyPairwiseSubjects()) {
            scope.add("profile"); // without it, Entra ID leaves the user's id out
        }
        var request =
                new AuthenticationRequest.Builder(
                                ResponseType.CODE, scope, new ClientID(client.id), client.redirect)
                        .state(new State(state(verifier)))
                        .nonce(nonce(verifier))
                        .codeChallenge(new CodeVerifier(verifier), CodeChallengeMethod.S256);
        if (!config.contexts().isEmpty()) {
            request.acrValues(config.contexts().stream().map(ACR::new).toList());
        }
        maxAge.ifPresent(request::maxAge);
        if (isAnew && config.issuer().equals(GOOGLE)) {
            request.prompt(Prompt.Type.SELECT_ACCOUNT);
        } else if (isAnew) {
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
        if (!isStateOf(verifier, state)
                || new String(code.reveal(), StandardCharsets.UTF_8).isBlank()) {
            throw SignOnRefusal.NOT_BEGUN.refusal();
        }
        return new Credential(
                METHOD,
                Optional.empty(),
                List.of(code, Secret.of(verifier), Secret.of(String.valueOf(isAnew))));
    }

    public static boolean isStateOf(String verifier, String state) {
        return verifier.matches("[\\w-]{43}") && state(verifier).equals(state);
    }

    /** The same refusal, with the user whom it concerns: the console's log has no other name. */
    public static MailException naming(String user, MailException refusal) {
        return refusal.error() == MailError.AUTHENTICATION_FAILED
                ? refusal.withText(refusal.getMessage() + " (" + user + ")")
                : refusal;
    }

    @Override
    public ExternalUser verify(Credential credential) {
        try {
            OIDCTokens issued = redeem(credential.text(0), credential.text(1));
            outage.end();
            JWTClaimsSet claims = validate(issued.getIDToken(), nonce(credential.text(1)));
            return user(claims, issued, Boolean.parseBoolean(credential.text(2)));
        } catch (IOException | ParseException | IllegalArgumentException e) {
            throw away(e);
        }
    }

    private ExternalUser user(JWTClaimsSet claims, OIDCTokens issued, boolean isAnew) {
        try {
            if (isAnew && !client.acceptsSession) {
                requireFresh(claims);
            }
            return users.ofIdToken(claims, issued.getAccessToken().getValue())
                    .authenticatedAt(authenticated(claims));
        } catch (MailException refusal) {
            Optional<String> name = users.rules().name(List.of(claims.getClaims()));
            throw naming(name.orElseGet(claims::getSubject), refusal);
        }
    }

    private JWTClaimsSet validate(JWT token, Nonce nonce) throws ParseException {
        try {
            Issuer issuer = expected(config.issuer(), token.getJWTClaimsSet());
            return new IDTokenValidator(issuer, new ClientID(client.id), keys, null)
                    .validate(token, nonce)
                    .toJWTClaimsSet();
        } catch (BadJOSEException | JOSEException | java.text.ParseException e) {
            throw SignOnRefusal.INVALID_TOKEN.because(String.valueOf(e.getMessage()));
        }
    }

    /** The issuer that this ID token must name. */
    static Issuer expected(URI issuer, @Nullable JWTClaimsSet claims) {
        boolean lacksScheme =
                issuer.equals(GOOGLE)
                        && claims != null
                        && GOOGLE.getHost().equals(claims.getIssuer());
        return lacksScheme ? new Issuer(GOOGLE.getHost()) : new Issuer(issuer);
    }

    private static Optional<Instant> authenticated(JWTClaimsSet claims) {
        return claims.getClaim("auth_time") instanceof Number time
                ? Optional.of(
                        Instant.ofEpochSecond(
                                Math.clamp(time.longValue(), 0, Instant.MAX.getEpochSecond())))
                : Optional.empty();
    }

    private void requireFresh(JWTClaimsSet claims) {
        String remedy = "; see culver.console.accept-provider-session";
        Optional<Instant> time = authenticated(claims);
        if (time.isEmpty()) {
            throw SignOnRefusal.NOT_FRESH.because("the ID token has no auth_time" + remedy);
        }
        if (time.get().isBefore(clock.instant().minus(ANEW))) {
            throw SignOnRefusal.NOT_FRESH.because("the ID token has an old auth_time" + remedy);
        }
    }

    /** RFC 6749 §4.1.3, §5.2 */
    private OIDCTokens redeem(String code, String verifier) throws IOException, ParseException {
        URI endpoint = metadata.endpoint("token_endpoint");
        var grant =
                new AuthorizationCodeGrant(
                        new AuthorizationCode(code), client.redirect, new CodeVerifier(verifier));
        var form = tokenRequest(endpoint, grant).build().toHTTPRequest();
        var request =
                HttpRequest.newBuilder(endpoint)
                        .POST(HttpRequest.BodyPublishers.ofString(form.getBody()));
        form.getHeaderMap().forEach((name, values) -> request.header(name, values.getFirst()));
        Map<String, Object> response = requests.send(request, Set.of(200, 400, 401));
        if (response.get("error") instanceof String error) {
            throw cause(error)
                    .because(error + " " + response.getOrDefault("error_description", ""));
        }
        if (!(response.get("id_token") instanceof String)) {
            throw new WrongResponse(endpoint + " returns no ID token");
        }
        return OIDCTokenResponse.parse(new JSONObject(response)).getOIDCTokens();
    }

    private static SignOnRefusal cause(String error) {
        if (error.equals(OAuth2Error.INVALID_GRANT_CODE)) {
            return SignOnRefusal.CODE_USED;
        }
        return CLIENT_ERRORS.contains(error)
                ? SignOnRefusal.CLIENT_REJECTED
                : SignOnRefusal.PROVIDER_ERROR;
    }

    private TokenRequest.Builder tokenRequest(URI endpoint, AuthorizationCodeGrant grant) {
        var id = new ClientID(client.id);
        String text = new String(client.secret.reveal(), StandardCharsets.UTF_8);
        if (text.isEmpty()) {
            return new TokenRequest.Builder(endpoint, id, grant);
        }
        var secret = new com.nimbusds.oauth2.sdk.auth.Secret(text);
        return metadata.needsSecretInForm("token_endpoint")
                ? new TokenRequest.Builder(endpoint, new ClientSecretPost(id, secret), grant)
                : new TokenRequest.Builder(endpoint, new ClientSecretBasic(id, secret), grant);
    }

    private MailException away(Exception cause) {
        outage.begin(cause);
        return ProviderRequests.cause(cause).because(String.valueOf(cause.getMessage()));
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
