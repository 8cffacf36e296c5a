package io.culver.mailbox.codec.meta;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.MessageMeta;

/**
 * Where a message's octets are stored.
 *
 * @param size before compression
 */
public record Blob(BlobId id, DataSize size) {
    public static Blob of(MessageMeta meta) {
        return new Blob(meta.blob(), meta.size());
    }

    /** The number of its chunks. */
    public int chunks() {
        return Math.toIntExact(Math.ceilDiv(size.octets(), MailboxLimits.CHUNK_OCTETS));
    }
}
