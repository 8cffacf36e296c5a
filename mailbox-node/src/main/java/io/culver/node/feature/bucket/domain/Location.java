package io.culver.node.feature.bucket.domain;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Where a message is in the buckets. */
public record Location(AccountId account, Parcel parcel, PackedMessage message) {
    /** The range of a chunk, or of {@link PackedMessage#META}. */
    public Extent extent(int chunk) {
        return chunk == PackedMessage.META
                ? new Extent(
                        object(0),
                        message.metaOffset(),
                        (long) message.metaOffset() + message.metaLength())
                : extent(chunk, chunk + 1);
    }

    /** The range of all chunks that one request reads together with this one. */
    public Extent around(int chunk) {
        int first = chunk - chunk % ObjectLimits.REQUEST_CHUNKS;
        return extent(first, Math.min(first + ObjectLimits.REQUEST_CHUNKS, message.chunks()));
    }

    private Extent extent(int from, int to) {
        int part = from / ObjectLimits.OBJECT_CHUNKS;
        long start =
                (part == 0 ? message.offset() : 0)
                        + message.octets(part * ObjectLimits.OBJECT_CHUNKS, from);
        return new Extent(object(part), start, start + message.octets(from, to));
    }

    private String object(int part) {
        return new ObjectName(account, parcel.id(), part).toString();
    }

    /** The last chunk in each of the message's objects. */
    public List<Integer> lastChunks() {
        return IntStream.range(0, Math.ceilDiv(message.chunks(), ObjectLimits.OBJECT_CHUNKS))
                .mapToObj(part ->
                        Math.min((part + 1) * ObjectLimits.OBJECT_CHUNKS, message.chunks()) - 1)
                .toList();
    }

    /**
     * Decrypts a chunk. Empty unless the octets are the right ones.
     *
     * @param start where the octets that were read begin in their object
     */
    public Optional<Octets> open(SealingKey accountKey, int chunk, Octets read, long start) {
        Extent extent = extent(chunk);
        return accountKey
                .derive(message.seed().shared())
                .open(
                        read,
                        Math.toIntExact(extent.start() - start),
                        extent.length(),
                        PackedMessage.place(message.email(), chunk));
    }
}
