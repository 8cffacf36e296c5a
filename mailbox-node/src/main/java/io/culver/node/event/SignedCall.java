package io.culver.node.event;

import io.culver.model.Secret;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The headers and the body of a call, by the specification Standard Webhooks 1.0.0. */
record SignedCall(Map<String, String> headers, String body) {
    private static final String ALGORITHM = "HmacSHA256";

    /**
     * The body.
     *
     * @param timestamp of the last event
     */
    public record Payload(String type, Instant timestamp, List<Event> data) {}

    /** A key as libraries for the specification take it. */
    static Secret secret(Secret key) {
        return Secret.of("whsec_" + Base64.getEncoder().encodeToString(key.reveal()));
    }

    /** A call that is repeated with the same events has the same id. */
    static SignedCall of(List<Event> events, Secret key, Instant now) {
        String ends = events.getFirst().id() + events.getLast().id();
        String id = "msg_" + UUID.nameUUIDFromBytes(ends.getBytes(StandardCharsets.US_ASCII));
        String body = Event.json(new Payload("account.events", events.getLast().time(), events));
        String timestamp = Long.toString(now.getEpochSecond());
        return new SignedCall(
                Map.of(
                        "webhook-id", id,
                        "webhook-timestamp", timestamp,
                        "webhook-signature",
                                "v1," + signature(key, id + "." + timestamp + "." + body)),
                body);
    }

    private static String signature(Secret key, String content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.reveal(), ALGORITHM));
            return Base64.getEncoder()
                    .encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, impossible);
        }
    }
}
