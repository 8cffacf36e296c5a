package io.culver.proto.chunk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The chunk format that stores runs of {@link Base64Lines} decoded, apart from the remaining text.
 * Most of these octets cannot be compressed, so a download only has to encode them again. That is
 * twice as fast as decompressing base64. docs/internals/data-model.md has the layout.
 */
final class Base64Runs {
    /** The chunk's size, the number of runs, and the size of the text's frame. */
    private static final int FIELDS = Integer.BYTES + Short.BYTES + Integer.BYTES;

    /** Offset, number of lines, and width. */
    private static final int RUN = Integer.BYTES + Short.BYTES + 1;

    /** The decoded octets are compressed if that saves at least such a part of them. */
    private static final int WORTHWHILE = 16;

    private Base64Runs() {}

    /** Empty if the octets have no run. */
    static Optional<byte[]> encode(byte[] plain, int length) {
        List<Base64Lines> candidates = Base64Lines.find(plain, length);
        ByteBuffer binary =
                ByteBuffer.allocate(candidates.stream().mapToInt(Base64Lines::decodedSize).sum());
        List<Base64Lines> runs = new ArrayList<>();
        for (Base64Lines candidate : candidates) {
            if (candidate.decode(plain, binary)) {
                runs.add(candidate);
            }
        }
        return runs.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        write(
                                length,
                                runs,
                                textAround(runs, plain, length),
                                binary.array(),
                                binary.position()));
    }

    private static byte[] textAround(List<Base64Lines> runs, byte[] plain, int length) {
        ByteBuffer text =
                ByteBuffer.allocate(
                        length - runs.stream().mapToInt(Base64Lines::encodedSize).sum());
        int at = 0;
        for (Base64Lines run : runs) {
            text.put(plain, at, run.offset() - at);
            at = run.offset() + run.encodedSize();
        }
        return text.put(plain, at, length - at).array();
    }

    private static byte[] write(
            int length, List<Base64Lines> runs, byte[] text, byte[] binary, int size) {
        int head = ChunkCodec.HEADER + FIELDS + runs.size() * RUN;

        ByteBuffer out =
                ByteBuffer.allocate(head + Zstandard.bound(text.length) + Zstandard.bound(size));
        int textFrame = Zstandard.compress(text, text.length, out.position(head));
        if (Zstandard.compress(binary, size, out) > size - size / WORTHWHILE) {
            out.position(head + textFrame).put(binary, 0, size);
        }
        int end = out.position();

        out.put(0, ChunkCodec.DECODED_BASE64).position(ChunkCodec.HEADER);
        out.putInt(length).putShort((short) runs.size()).putInt(textFrame);
        runs.forEach(
                it -> out.putInt(it.offset()).putShort((short) it.count()).put((byte) it.width()));
        return Arrays.copyOf(out.array(), end);
    }

    /** Negative if the chunk is too short to say. */
    static int length(byte[] stored) {
        return stored.length < ChunkCodec.HEADER + FIELDS
                ? -1
                : ByteBuffer.wrap(stored).getInt(ChunkCodec.HEADER);
    }

    /** Fills {@code plain}, which has the chunk's {@link #length}. */
    static void decode(byte[] stored, byte[] plain) {
        ByteBuffer in = ByteBuffer.wrap(stored).position(ChunkCodec.HEADER + Integer.BYTES);
        int count = Short.toUnsignedInt(in.getShort());
        int textFrame = in.getInt();
        List<Base64Lines> runs = readRuns(in, count, plain.length);

        // The text goes to the end first. From there, each piece moves forward as far as the runs
        // after it are long, so the last one stays.
        int text = runs.stream().mapToInt(Base64Lines::encodedSize).sum();
        Zstandard.decompress(stored, in.position(), textFrame, plain, text);
        ByteBuffer binary = binary(stored, in.position() + textFrame, runs);
        int at = 0;
        for (Base64Lines run : runs) {
            int gap = run.offset() - at;
            System.arraycopy(plain, text, plain, at, gap);
            text += gap;
            run.encode(binary, plain);
            at = run.offset() + run.encodedSize();
        }
    }

    private static List<Base64Lines> readRuns(ByteBuffer in, int count, int length) {
        List<Base64Lines> runs = new ArrayList<>();
        int end = 0;
        for (int i = 0; i < count; i++) {
            var run = new Base64Lines(in.getInt(), Short.toUnsignedInt(in.getShort()), in.get());
            if (!Base64Lines.isWidth(run.width())
                    || run.offset() < end
                    || run.offset() > length - run.encodedSize()) {
                throw ChunkCodec.damaged();
            }
            end = run.offset() + run.encodedSize();
            runs.add(run);
        }
        return runs;
    }

    /** The rest of a chunk is compressed if it is shorter than the decoded runs. */
    private static ByteBuffer binary(byte[] stored, int from, List<Base64Lines> runs) {
        int size = runs.stream().mapToInt(Base64Lines::decodedSize).sum();
        if (stored.length - from == size) {
            return ByteBuffer.wrap(stored, from, size);
        }
        byte[] binary = new byte[size];
        Zstandard.decompress(stored, from, stored.length - from, binary, 0);
        return ByteBuffer.wrap(binary);
    }
}
