package io.culver.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.culver.model.Octets;
import io.culver.proto.chunk.ChunkCodec;

/** Octets as protobuf's bytes. */
public final class OctetsCodec {
    private OctetsCodec() {}

    /** Wraps the octets without copying them, as they are immutable. */
    public static ByteString encode(Octets octets) {
        return UnsafeByteOperations.unsafeWrap(octets.shared());
    }

    /** Wraps the octets, without a copy if they are in an array of their own. */
    public static Octets decode(ByteString octets) {
        return Octets.wrap(SharedBytes.of(octets));
    }

    /** The octets of a response that has either them, or their stored chunk. */
    public static byte[] decode(ByteString octets, ByteString chunk) {
        return chunk.isEmpty() ? SharedBytes.of(octets) : ChunkCodec.decode(SharedBytes.of(chunk));
    }
}
