package io.culver.mailbox.grpc;

import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.ingest.IntactChunk;
import io.culver.model.Octets;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.ReadResponse.Piece;
import java.util.function.Consumer;

/**
 * Encodes the pieces that are read. A compressed chunk has half the octets to copy and encrypt, so
 * a caller that takes chunks gets it as it is stored.
 */
record EncodedPieces(boolean takesChunks, Consumer<Piece> out) implements ReadContents.Sink {
    @Override
    public void accept(int index, Octets piece, boolean isLast) {
        out.accept(begin(index, isLast).setOctets(OctetsCodec.encode(piece)).build());
    }

    @Override
    public void acceptWhole(int index, IntactChunk chunk, boolean isLast) {
        if (takesChunks && !ChunkFormat.isPlain(chunk.stored())) {
            out.accept(begin(index, isLast).setChunk(OctetsCodec.encode(chunk.stored())).build());
        } else {
            accept(index, chunk.plain(), isLast);
        }
    }

    private static Piece.Builder begin(int index, boolean isLast) {
        return Piece.newBuilder().setIndex(index).setLast(isLast);
    }
}
