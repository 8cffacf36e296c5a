package io.culver.node.feature.jmap.push;

import io.culver.model.MailException;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.SetError;
import io.culver.node.feature.webhook.Webhooks;
import io.culver.node.feature.webhook.feed.EventCaller;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Posts to push services. RFC 8030 §5 */
public record PushCalls(
        Webhooks http,
        VapidKey key,
        RandomGenerator random,
        MeterRegistry meters,
        RefusalLog refusals) {
    /** Wakes a device that saves power. RFC 8030 §5.3 */
    static final Map<String, String> URGENT = Map.of("Urgency", "high");

    /** Fails with a {@link SetError}. Each connection is checked again. */
    void requireUsable(PushSubscription.Target target) {
        try {
            URI address = new URI(target.url());
            if (!target.url().startsWith("https://")
                    || target.url().length() > PushLimits.TEXT
                    || address.getHost() == null
                    || address.getUserInfo() != null
                    || address.getPort() > 0xFFFF) {
                throw SetError.invalid("url", "It must begin with https:// and a host");
            }
            http.requireAllowed(address);
        } catch (URISyntaxException | MailException _) {
            throw SetError.invalid("url", "It must be the address of a public host");
        }
        var _ = body(target, "");
    }

    private static boolean hasKeys(PushSubscription.Target target) {
        return !(target.p256dh() + target.auth()).isEmpty();
    }

    private byte[] body(PushSubscription.Target target, String json) {
        byte[] plain = json.getBytes(StandardCharsets.UTF_8);
        byte[] salt = new byte[PushCipher.SALT_OCTETS];
        random.nextBytes(salt);
        return hasKeys(target)
                ? PushCipher.encrypt(plain, target, PushCipher.newKeys(), salt)
                : plain;
    }

    /** Posts once, with these further headers. */
    Optional<EventCaller.Refusal> post(StoredPush to, Map<String, String> handling, String json) {
        URI address = URI.create(to.target().url());
        Map<String, String> headers = new HashMap<>(handling);
        headers.put("Content-Type", "application/json");
        headers.put("TTL", String.valueOf(PushLimits.AGE.toSeconds()));
        headers.put("Authorization", key.authorization(address, to.contact()));
        if (hasKeys(to.target())) {
            headers.put("Content-Encoding", "aes128gcm");
        }
        Optional<EventCaller.Refusal> refusal =
                http.post(address, headers, body(to.target(), json));
        refusal.ifPresent(it -> refusals.add(address.getHost(), it));
        count(refusal.isEmpty() ? "sent" : "refused");
        return refusal;
    }

    void count(String outcome) {
        meters.counter("culver_pushes_total", "outcome", outcome).increment();
    }
}
