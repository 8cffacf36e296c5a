package io.culver.node.feature.webhook;

import io.culver.model.Secret;
import io.culver.model.Sha256;
import io.culver.node.feature.webhook.domain.EventReceiver;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.crypto.Mac;

/** The headers and the body of a call, by the specification Standard Webhooks 1.0.0. */
public record SignedCall(Map<String, String> headers, String body) {
    /**
     * The body.
     *
     * @param timestamp of the last event
     */
    public record Payload(String type, Instant timestamp, List<Event> data) {}

    /** The body with events of accounts and tasks. */
    public record DirectoryPayload(String type, Instant timestamp, List<DirectoryEvent> data) {}

    /** A key as libraries for the specification take it. */
    static Secret secret(Secret key) {
        return Secret.of("whsec_" + Base64.getEncoder().encodeToString(key.reveal()));
    }

    /** A call that is repeated with the same events has the same id. */
    static SignedCall of(List<Event> events, EventReceiver receiver, Instant now) {
        return of(
                events.getFirst().id() + events.getLast().id(),
                new Payload("account.events", events.getLast().time(), events),
                receiver,
                now);
    }

    private static SignedCall of(
            String identity, Record payload, EventReceiver receiver, Instant now) {
        String id = "msg_" + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.US_ASCII));
        String body = Event.json(payload);
        String timestamp = Long.toString(now.getEpochSecond());
        return new SignedCall(
                Map.of(
                        "webhook-id",
                        id,
                        "webhook-timestamp",
                        timestamp,
                        "webhook-signature",
                        receiver.keysAt(now)
                                .map(key ->
                                        "v1," + signature(key, id + "." + timestamp + "." + body))
                                .collect(Collectors.joining(" "))),
                body);
    }

    static SignedCall ofDirectory(
            List<DirectoryEvent> events, EventReceiver receiver, Instant now) {
        return of(
                events.getFirst().id() + events.getLast().id(),
                new DirectoryPayload("directory.events", events.getLast().time(), events),
                receiver,
                now);
    }

    static SignedCall test(EventReceiver receiver, Instant now) {
        return of(
                receiver.number() + " " + now,
                new Payload("receiver.test", now.truncatedTo(ChronoUnit.MILLIS), List.of()),
                receiver,
                now);
    }

    private static String signature(Secret key, String content) {
        Mac mac = Sha256.hmac(key.reveal());
        return Base64.getEncoder()
                .encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8)));
    }
}
