package io.culver.node.feature.bucket.domain;

import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;

/**
 * A message in a parcel: its meta and its chunks, each encrypted by itself.
 *
 * @param seed from which the account's key derives that of the message; without it, the octets are
 *     gone
 * @param digest the first eight octets of the message's SHA-256
 * @param metaOffset where its meta begins in the parcel's first object
 * @param offset where its first chunk begins there
 * @param lengths of its encrypted chunks; none while the parcel is planned
 */
public record PackedMessage(
        EmailId email,
        Octets seed,
        long digest,
        int metaOffset,
        int metaLength,
        int offset,
        List<Integer> lengths) {
    /** Takes the place of a chunk's number for the meta. */
    public static final int META = -1;

    public PackedMessage {
        lengths = List.copyOf(lengths);
    }

    public static PackedMessage planned(EmailId email) {
        return new PackedMessage(email, Octets.EMPTY, 0, 0, 0, 0, List.of());
    }

    public static long digestOf(MessageMeta meta) {
        return HexFormat.fromHexDigitsToLong(meta.sha256(), 0, 2 * Long.BYTES);
    }

    /** What the encryption of a chunk covers beside its octets. */
    public static byte[] place(EmailId email, int chunk) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(email.value())
                .putInt(chunk)
                .array();
    }

    public int chunks() {
        return lengths.size();
    }

    /** What it takes in a bucket. */
    public long octets() {
        return metaLength + octets(0, chunks());
    }

    long octets(int from, int to) {
        long sum = 0;
        for (int chunk = from; chunk < to; chunk++) {
            sum += lengths.get(chunk);
        }
        return sum;
    }
}
