package io.culver.proto;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.culver.model.UncheckedIo;
import java.nio.ByteBuffer;

/** Receives the array behind protobuf's bytes, or else a copy of them. */
final class SharedBytes extends ByteOutput {
    private final int size;
    private byte[] array = {};
    private int copied;

    private SharedBytes(int size) {
        this.size = size;
    }

    /** The octets in an array that nobody may write to. */
    static byte[] of(ByteString octets) {
        var out = new SharedBytes(octets.size());
        UncheckedIo.run(() -> UnsafeByteOperations.unsafeWriteTo(octets, out));
        return out.array;
    }

    /** An array that will not change. It is shared if it has nothing else. */
    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        if (length == size && value.length == size) {
            array = value;
        } else {
            write(value, offset, length);
        }
    }

    @Override
    public void writeLazy(ByteBuffer value) {
        write(value);
    }

    @Override
    public void write(byte value) {
        write(new byte[] {value}, 0, 1);
    }

    @Override
    public void write(byte[] value, int offset, int length) {
        write(ByteBuffer.wrap(value, offset, length));
    }

    @Override
    public void write(ByteBuffer value) {
        if (array.length < size) {
            array = new byte[size];
        }
        int length = value.remaining();
        value.get(array, copied, length);
        copied += length;
    }
}
