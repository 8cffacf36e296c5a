package io.culver.accounts.source.oidc;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import io.culver.accounts.directory.Groups;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Clock;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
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
     * Returns the login name of the token's user. Fails with {@code AUTHENTICATION_FAILED}, with
     * the first rule that the token breaks.
     */
    LoginName check(JWTClaimsSet claims) {
        try {
            times.verify(claims, null);
        } catch (BadJWTException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
        // "scp" is the name that Microsoft's Entra uses.
        if (!values(claims, "scope", "scp").containsAll(config.scopes())) {
            throw refusal("The token lacks a required scope");
        }
        return checkUser(claims);
    }

    /** The same for the rules about the user alone, which hold for ID tokens, too. */
    LoginName checkUser(JWTClaimsSet claims) {
        requireOne(config.contexts(), claims, "acr");
        requireOne(config.methods(), claims, "amr");
        return user(claims);
    }

    /** Requires one of the accepted values, if there are any. */
    private static void requireOne(Set<String> accepted, JWTClaimsSet claims, String name) {
        if (!accepted.isEmpty() && Collections.disjoint(accepted, values(claims, name))) {
            throw refusal("The token has none of the required values of " + name);
        }
    }

    private LoginName user(JWTClaimsSet claims) {
        String claim = config.userClaim();
        if (!(claims.getClaim(claim) instanceof String name)) {
            throw refusal("The token has no claim " + claim);
        }
        // Some providers let users enter any address, even one of somebody else.
        if (claim.equals("email") && !isTrue(claims.getClaim("email_verified"))) {
            throw refusal("The provider has not verified the address in the token");
        }
        try {
            return new LoginName(name);
        } catch (IllegalArgumentException e) {
            throw refusal("The claim " + claim + " of the token is not a login name");
        }
    }

    /** The groups of the user, if the provider decides about them. */
    Optional<Set<GroupName>> groups(JWTClaimsSet claims) {
        return config.groupsClaim().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Groups.valid(
                                values(claims, config.groupsClaim()).stream()
                                        .map(String::valueOf)));
    }

    /** Some providers write the value as a string. */
    private static boolean isTrue(@Nullable Object claim) {
        return String.valueOf(claim).equals("true");
    }

    /** Lists are arrays or, like scopes, texts with spaces. RFC 6749 §3.3 */
    private static Set<Object> values(JWTClaimsSet claims, String... names) {
        Set<Object> values = new HashSet<>();
        for (String name : names) {
            switch (claims.getClaim(name)) {
                case String text -> Collections.addAll(values, (Object[]) text.split(" "));
                case Collection<?> list -> values.addAll(list);
                case null, default -> {}
            }
        }
        return values;
    }

    static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }
}
