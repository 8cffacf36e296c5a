package io.culver.node.feature.jmap.push;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Table;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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

    /** RFC 8292 §2 */
    public record Claims(String aud, long exp, String sub) {}

    /** A contact replaces those that are stored with the subscriptions. */
    public VapidKey(
            Registry registry, StoredSecrets secrets, Clock clock, Optional<String> contact) {
        table = new Table<>(registry, PushSections.KEY.at(), Stored.class, secrets, _ -> true);
        this.clock = clock;
        this.contact = contact;
        tokens =
                Caffeine.newBuilder()
                        .maximumSize(PushLimits.SERVICES)
                        .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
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

    private String token(String origin, String subject) {
        long expires = clock.instant().plus(PushLimits.TOKEN_USE.multipliedBy(2)).getEpochSecond();
        String claims = RecordJson.write(new Claims(origin, expires, subject));
        String signed = base64("{\"typ\":\"JWT\",\"alg\":\"ES256\"}") + "." + base64(claims);
        return signed + "." + signature(signed);
    }

    private static String origin(URI address) {
        String host = address.getHost().toLowerCase(Locale.ROOT);
        boolean hasDefaultPort = address.getPort() < 0 || address.getPort() == 443;
        return "https://" + host + (hasDefaultPort ? "" : ":" + address.getPort());
    }

    private static String base64(String json) {
        return BASE64.encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    private String signature(String signed) {
        try {
            Signature signer = Signature.getInstance("SHA256withECDSAinP1363Format");
            var privateKey = new PKCS8EncodedKeySpec(Base64.getUrlDecoder().decode(stored().pkcs8));
            signer.initSign(KeyFactory.getInstance("EC").generatePrivate(privateKey));
            signer.update(signed.getBytes(StandardCharsets.US_ASCII));
            return BASE64.encodeToString(signer.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has ES256", e);
        }
    }
}
