package io.culver.node.jmap.push;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.node.api.RecordJson;
import io.culver.node.api.Table;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key by which push services know this installation. The first node that needs it creates it.
 * RFC 8292, RFC 9749
 */
public final class VapidKey {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private final Table<Stored> table;
    private final Clock clock;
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

    public VapidKey(Registry registry, StoredSecrets secrets, Clock clock) {
        table = new Table<>(registry, "push-key", Stored.class, secrets, _ -> true);
        this.clock = clock;
    }

    private synchronized Stored stored() {
        if (known == null) {
            Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            known =
                    table.update(
                                    "vapid",
                                    row ->
                                            Optional.of(
                                                    row.map(it ->
                                                                    new Stored(
                                                                            it.point, it.pkcs8,
                                                                            now))
                                                            .orElseGet(() -> {
                                                                KeyPair keys = PushCipher.newKeys();
                                                                return new Stored(
                                                                        BASE64.encodeToString(
                                                                                PushCipher.point(
                                                                                        keys
                                                                                                .getPublic())),
                                                                        BASE64.encodeToString(
                                                                                keys.getPrivate()
                                                                                        .getEncoded()),
                                                                        now);
                                                            })))
                            .orElseThrow();
        }
        return known;
    }

    /** False if nobody has ever used JMAP. */
    boolean exists() {
        return table.find("vapid").isPresent();
    }

    public String publicKey() {
        return stored().point;
    }

    /** The header for a push to this address. RFC 8292 §3 */
    String authorization(URI address, String contact) {
        String origin =
                "https://"
                        + address.getHost().toLowerCase(Locale.ROOT)
                        + (address.getPort() < 0 || address.getPort() == 443
                                ? ""
                                : ":" + address.getPort());
        String signed =
                Stream.of(
                                "{\"typ\":\"JWT\",\"alg\":\"ES256\"}",
                                RecordJson.write(
                                        new Claims(
                                                origin,
                                                clock.instant()
                                                        .plus(Duration.ofHours(12))
                                                        .getEpochSecond(),
                                                contact)))
                        .map(it -> BASE64.encodeToString(it.getBytes(StandardCharsets.UTF_8)))
                        .collect(Collectors.joining("."));
        try {
            Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
            signature.initSign(
                    KeyFactory.getInstance("EC")
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(
                                            Base64.getUrlDecoder().decode(stored().pkcs8))));
            signature.update(signed.getBytes(StandardCharsets.US_ASCII));
            return "vapid t="
                    + signed
                    + "."
                    + BASE64.encodeToString(signature.sign())
                    + ", k="
                    + publicKey();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has ES256", e);
        }
    }
}
