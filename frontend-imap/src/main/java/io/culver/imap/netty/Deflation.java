package io.culver.imap.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.Semaphore;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses responses as raw DEFLATE. Each piece ends with a flush, so that the client can read
 * all of it. RFC 1951, RFC 4978 §3
 */
final class Deflation {

    /** Even at this level, responses shrink to about a third. */
    private static final int LEVEL = Deflater.BEST_SPEED;

    private static final byte[] NOTHING = {};

    private final Semaphore kept;
    private @Nullable Deflater deflater; // null while the connection is idle or has no permit

    /** A connection keeps its dictionary between pieces only while it has one of these permits. */
    Deflation(Semaphore kept) {
        this.kept = kept;
    }

    /** The octets, compressed and flushed. */
    ByteBuf deflate(ByteBuf octets, ByteBufAllocator allocator) {
        Deflater current = deflater == null ? new Deflater(LEVEL, true) : deflater;
        int room = Math.max(octets.readableBytes() / 2, 256);
        ByteBuf out = allocator.buffer(room);
        current.setInput(octets.nioBuffer());
        int written;
        do {
            out.ensureWritable(room);
            written = current.deflate(out.nioBuffer(out.writerIndex(), room), Deflater.SYNC_FLUSH);
            out.writerIndex(out.writerIndex() + written);
        } while (written == room); // a full buffer may not hold everything
        current.setInput(NOTHING); // releases the octets
        if (deflater != null || kept.tryAcquire()) {
            deflater = current;
        } else {
            current.end();
        }
        return out;
    }

    /**
     * Releases the memory. The next piece then begins without a dictionary. Clients need not know:
     * each piece ends at the boundary of an octet and of a block.
     */
    void close() {
        if (deflater != null) {
            deflater.end();
            deflater = null;
            kept.release();
        }
    }
}
