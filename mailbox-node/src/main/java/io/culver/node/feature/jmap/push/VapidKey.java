package io.culver.node.feature.jmap.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Table;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The key by which push services know this installation. The first node that needs it creates it.
 * RFC 8292, RFC 9749
 */
public final class VapidKey {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private final Table<Stored> table;
    private final Clock clock;
    private final Optional<String> contact;
    private final Cache<String, String> tokens;
    private @Nullable Stored known;

    /**
     * Both halves in base64url.
     *
     * @param read changes when a node reads it, so that the row is sealed with the newest key for
     *     credentials
     */
    public record Stored(String point, String pkcs8, Instant read) {}

    /** A contact replaces those that are stored with the subscriptions. */
    public VapidKey(
            Registry registry, StoredSecrets secrets, Clock clock, Optional<String> contact) {
        table = new Table<>(registry, PushSections.KEY.at(), Stored.class, secrets, _ -> true);
        this.clock = clock;
        this.contact = contact;
        tokens =
                Caffeine.newBuilder()
                        .maximumSize(PushLimits.SERVICES)
                        .ticker(() -> Clocks.ticks(clock))
                        .expireAfterWrite(PushLimits.TOKEN_USE)
                        .build();
    }

    private synchronized Stored stored() {
        if (known == null) {
            Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            known =
                    table.update("vapid", row -> Optional.of(readOrCreated(row, now)))
                            .orElseThrow();
        }
        return known;
    }

    private static Stored readOrCreated(Optional<Stored> row, Instant now) {
        if (row.isPresent()) {
            return new Stored(row.get().point, row.get().pkcs8, now);
        }
        KeyPair keys = PushCipher.newKeys();
        String point = BASE64.encodeToString(PushCipher.point(keys.getPublic()));
        String pkcs8 = BASE64.encodeToString(keys.getPrivate().getEncoded());
        return new Stored(point, pkcs8, now);
    }

    /** False if nobody has ever used JMAP. */
    boolean exists() {
        return table.find("vapid").isPresent();
    }

    public String publicKey() {
        return stored().point;
    }

    /** The header for a push to this address. RFC 8292 §3 */
    String authorization(URI address, String storedContact) {
        String origin = origin(address);
        String subject = contact.orElse(storedContact);
        String key = publicKey();
        return "vapid t="
                + tokens.get(origin + " " + subject, _ -> token(origin, subject))
                + ", k="
                + key;
    }

    /** RFC 8292 §2 */
    private String token(String origin, String subject) {
        Instant expires = clock.instant().plus(PushLimits.TOKEN_USE.multipliedBy(2));
        var header = new JWSHeader.Builder(JWSAlgorithm.ES256).type(JOSEObjectType.JWT);
        var claims =
                new JWTClaimsSet.Builder()
                        .audience(origin)
                        .subject(subject)
                        .claim("exp", expires.getEpochSecond());
        var token = new SignedJWT(header.build(), claims.build());
        var key = new PKCS8EncodedKeySpec(Base64.getUrlDecoder().decode(stored().pkcs8));
        try {
            token.sign(
                    new ECDSASigner(
                            KeyFactory.getInstance("EC").generatePrivate(key), Curve.P_256));
        } catch (GeneralSecurityException | JOSEException e) {
            throw new IllegalStateException("every Java has ES256", e);
        }
        return token.serialize();
    }

    private static String origin(URI address) {
        String host = address.getHost().toLowerCase(Locale.ROOT);
        boolean hasDefaultPort = address.getPort() < 0 || address.getPort() == 443;
        return "https://" + host + (hasDefaultPort ? "" : ":" + address.getPort());
    }
}
