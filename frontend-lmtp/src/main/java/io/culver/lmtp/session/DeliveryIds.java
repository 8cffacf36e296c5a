package io.culver.lmtp.session;

import io.culver.lmtp.store.Recipient;
import io.culver.mime.HeaderBlock;
import io.culver.model.OpId;
import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The operation ids of a message's deliveries. An MTA that got no reply usually sends the same
 * octets again, with the same queue id in the Received field. Equal messages with a queue id get
 * equal operation ids, so that the mailbox service can recognize the repetition. Deliveries of
 * other messages get random ids.
 */
final class DeliveryIds {
    /** {@code id} and the queue id in a Received field. RFC 5321 §4.4 */
    private static final Pattern QUEUE_ID = Pattern.compile("\\sid\\s+[^\\s;]");

    private final byte[] digest;
    private final boolean isQueued;
    private final Supplier<OpId> random;

    /**
     * @param digest the SHA-256 of the message
     * @param beginning the first octets of the message, with its header
     * @param random supplies ids for messages without a queue id
     */
    DeliveryIds(byte[] digest, byte[] beginning, Supplier<OpId> random) {
        this.digest = digest;
        this.random = random;
        this.isQueued =
                HeaderBlock.of(beginning)
                        .value("Received")
                        .filter(value -> QUEUE_ID.matcher(value.octets()).find())
                        .isPresent();
    }

    /** Whether the message has a queue id. */
    boolean isQueued() {
        return isQueued;
    }

    /** All addresses of an account share one id, so that a folder gets the message once. */
    OpId of(Recipient recipient) {
        if (!isQueued) {
            return random.get();
        }
        MessageDigest all = Sha256.create();
        all.update(digest);
        String target = recipient.account() + "+" + recipient.detail();
        ByteBuffer id = ByteBuffer.wrap(all.digest(target.getBytes(StandardCharsets.UTF_8)));
        return new OpId(new UUID(id.getLong(), id.getLong()));
    }
}
