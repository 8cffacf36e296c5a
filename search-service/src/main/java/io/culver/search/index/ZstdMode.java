package io.culver.search.index;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.lucene.codecs.compressing.CompressionMode;
import org.apache.lucene.codecs.compressing.Compressor;
import org.apache.lucene.codecs.compressing.Decompressor;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.store.ByteBuffersDataInput;
import org.apache.lucene.store.DataInput;
import org.apache.lucene.store.DataOutput;
import org.apache.lucene.util.ArrayUtil;
import org.apache.lucene.util.BytesRef;

/**
 * Compresses chunks of stored fields with zstd. Each chunk is stored as its compressed length and
 * its data.
 */
final class ZstdMode extends CompressionMode {
    /** As for message bodies: higher levels take several times as long and save a few per cent. */
    private static final int LEVEL = 3;

    /**
     * Idle zstd contexts: creating one takes longer than decompressing a chunk. There are at most
     * as many as threads have ever decompressed at the same time.
     */
    private static final Queue<ZstdDecompressCtx> IDLE = new ConcurrentLinkedQueue<>();

    /** The same for compressing, with their buffers. Lucene's chunks have up to 64 KiB. */
    private static final Queue<Compression> IDLE_COMPRESSIONS = new ConcurrentLinkedQueue<>();

    @Override
    public Compressor newCompressor() {
        return new Coder();
    }

    @Override
    public Decompressor newDecompressor() {
        return new Decoder();
    }

    private static final class Coder extends Compressor {
        @Override
        public void compress(ByteBuffersDataInput in, DataOutput out) throws IOException {
            Compression idle = IDLE_COMPRESSIONS.poll();
            Compression compression = idle == null ? new Compression() : idle;
            try {
                compression.compress(in, out);
            } finally {
                IDLE_COMPRESSIONS.add(compression);
            }
        }

        @Override
        public void close() {}
    }

    private static final class Compression {
        private final ZstdCompressCtx zstd = new ZstdCompressCtx().setLevel(LEVEL);
        private byte[] plain = BytesRef.EMPTY_BYTES;
        private byte[] coded = BytesRef.EMPTY_BYTES;

        void compress(ByteBuffersDataInput in, DataOutput out) throws IOException {
            int length = Math.toIntExact(in.length());
            plain = ArrayUtil.growNoCopy(plain, length);
            coded = ArrayUtil.growNoCopy(coded, Math.toIntExact(Zstd.compressBound(length)));
            in.readBytes(plain, 0, length);
            int codedLength = zstd.compressByteArray(coded, 0, coded.length, plain, 0, length);
            out.writeVInt(codedLength);
            out.writeBytes(coded, codedLength);
        }
    }

    /** Reuses its buffer; Lucene clones the decompressor for each thread. */
    private static final class Decoder extends Decompressor {
        private byte[] coded = BytesRef.EMPTY_BYTES;

        @Override
        public void decompress(
                DataInput in, int plainLength, int offset, int length, BytesRef texts)
                throws IOException {
            if (length == 0) {
                texts.length = 0; // Lucene does not expect the chunk to be skipped
                return;
            }
            int codedLength = in.readVInt();
            if (codedLength < 0 || codedLength > Zstd.compressBound(plainLength)) {
                throw new CorruptIndexException("impossible length of a compressed chunk", in);
            }
            coded = ArrayUtil.growNoCopy(coded, codedLength);
            in.readBytes(coded, 0, codedLength);
            texts.bytes = ArrayUtil.growNoCopy(texts.bytes, plainLength);
            if (decode(texts.bytes, plainLength, codedLength, in) != plainLength) {
                throw new CorruptIndexException("unexpected length of a chunk", in);
            }
            texts.offset = offset;
            texts.length = length;
        }

        private long decode(byte[] plain, int plainLength, int codedLength, DataInput in)
                throws CorruptIndexException {
            ZstdDecompressCtx idle = IDLE.poll();
            ZstdDecompressCtx zstd = idle == null ? new ZstdDecompressCtx() : idle;
            try {
                return zstd.decompressByteArray(plain, 0, plainLength, coded, 0, codedLength);
            } catch (ZstdException e) {
                throw new CorruptIndexException("damaged chunk", in, e);
            } finally {
                IDLE.add(zstd);
            }
        }

        @Override
        public Decompressor clone() {
            return new Decoder();
        }
    }
}
