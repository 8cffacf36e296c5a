package io.culver.accounts.source.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.SignOnRefusal;
import java.time.Clock;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the claims of a verified token, and finds its user. RFC 9068 §4 */
final class ClaimRules {
    private final OpenIdConfig config;
    private final DefaultJWTClaimsVerifier<?> times;

    ClaimRules(OpenIdConfig config, Clock clock) {
        this.config = config;
        times =
                new DefaultJWTClaimsVerifier<>(
                        config.audiences(),
                        new JWTClaimsSet.Builder().issuer(config.issuer().toString()).build(),
                        Set.of(),
                        Set.of()) {
                    @Override
                    protected Date currentTime() {
                        return Date.from(clock.instant());
                    }
                };
    }

    /**
     * Checks for whom and how long an access token is valid. Fails with {@code
     * AUTHENTICATION_FAILED}, with the first rule that the token breaks.
     */
    void check(JWTClaimsSet claims) {
        try {
            times.verify(claims, null);
        } catch (BadJWTException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
        if (!scopes(claims).containsAll(config.scopes())) {
            throw refusal("The token lacks a required scope");
        }
    }

    /** Entra ID and Okta use the name {@code scp}. */
    static Set<Object> scopes(JWTClaimsSet claims) {
        return values(Stream.of("scope", "scp").map(claims::getClaim));
    }

    /**
     * Returns the login name, by the rules that hold for ID tokens, too. Fails as {@link #check}.
     *
     * @param statements the token's claims, then what else the provider has said about its user
     */
    LoginName user(List<Map<String, Object>> statements) {
        requireOne(config.contexts(), statements, "acr");
        requireOne(config.methods(), statements, "amr");
        String claim = config.userClaim();
        String name = name(statements).orElseThrow(() -> SignOnRefusal.NO_NAME.ending(claim));
        if (!isVerified(name, statements).orElse(false)) {
            throw SignOnRefusal.UNVERIFIED.refusal();
        }
        try {
            return new LoginName(name);
        } catch (IllegalArgumentException e) {
            throw SignOnRefusal.INVALID_NAME.ending(claim + " of the token is not a login name");
        }
    }

    /** Whether these statements are silent about the user's name, or about its verification. */
    boolean lacksUser(List<Map<String, Object>> statements) {
        return name(statements).flatMap(it -> isVerified(it, statements)).isEmpty();
    }

    /** The user's name as the provider has written it. */
    Optional<String> name(List<Map<String, Object>> statements) {
        return first(statements, config.userClaim())
                .filter(String.class::isInstance)
                .map(String.class::cast);
    }

    /**
     * Some providers let users enter any address, even one of somebody else. Entra ID has no {@code
     * email_verified}; its {@code xms_edov} says that the owner of the domain vouches for the
     * address.
     */
    private Optional<Boolean> isVerified(String name, List<Map<String, Object>> statements) {
        if (!config.userClaim().equals("email")) {
            return Optional.of(true);
        }
        List<Map<String, Object>> aboutIt =
                statements.stream()
                        .filter(it -> name.equals(it.getOrDefault("email", name)))
                        .toList();
        return first(aboutIt, "email_verified")
                .or(() -> first(aboutIt, "xms_edov"))
                .map(ClaimRules::isTrue);
    }

    /** Requires one of the accepted values, if there are any. */
    private static void requireOne(
            Set<String> accepted, List<Map<String, Object>> statements, String name) {
        if (!accepted.isEmpty()
                && Collections.disjoint(accepted, values(first(statements, name).stream()))) {
            throw SignOnRefusal.WEAK.ending(name);
        }
    }

    private static Optional<Object> first(List<Map<String, Object>> statements, String claim) {
        return statements.stream().flatMap(it -> Stream.ofNullable(it.get(claim))).findFirst();
    }

    /** Some providers write the value as a string or a digit. */
    static boolean isTrue(@Nullable Object claim) {
        return String.valueOf(claim).matches("true|True|1");
    }

    /** Lists are arrays or, like scopes, texts with spaces. RFC 6749 §3.3 */
    private static Set<Object> values(Stream<?> claims) {
        Set<Object> values = new HashSet<>();
        claims.forEach(claim -> {
            switch (claim) {
                case String text -> Collections.addAll(values, (Object[]) text.split(" "));
                case Collection<?> list -> values.addAll(list);
                case null, default -> {}
            }
        });
        return values;
    }

    static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }
}
