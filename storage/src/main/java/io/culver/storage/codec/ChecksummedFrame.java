package io.culver.storage.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * The frame of each stored protobuf message: one octet for the format, and a CRC-32C over format,
 * message and storage location. So a message that is damaged or stored in the wrong place is
 * detected.
 */
public final class ChecksummedFrame {
    /**
     * The format of stored messages. Increased when older versions would misread them; the checksum
     * stays in the same place, so data of a newer version can be distinguished from damaged data.
     */
    private static final byte FORMAT = 1;

    /**
     * The format of checkpoint objects with annotations or access control lists. Versions that do
     * not know these must not read them, as their next checkpoint would lose them.
     */
    private static final byte EXTENDED = 2;

    /**
     * The format of roots with later lives. Earlier versions would take the skipped numbers for
     * damage.
     */
    private static final byte WITH_LIVES = 3;

    private static final int CRC_AT = 1;
    private static final int HEADER = 5;

    private ChecksummedFrame() {}

    /**
     * Encodes a message in a frame.
     *
     * @param place the storage location, unless the message itself identifies it
     */
    public static Octets seal(MessageLite message, long... place) {
        return seal(FORMAT, message, place);
    }

    /** Encodes a checkpoint object with annotations or access control lists. */
    public static Octets sealExtended(MessageLite message, long... place) {
        return seal(EXTENDED, message, place);
    }

    /** Encodes the root of an account that has had several lives. */
    public static Octets sealWithLives(MessageLite message, long... place) {
        return seal(WITH_LIVES, message, place);
    }

    /** Puts a message that is encoded already into a frame. */
    public static Octets seal(ByteString message, long... place) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER + message.size());
        message.copyTo(frame.position(HEADER));
        frame.clear().put(0, FORMAT).putInt(CRC_AT, crc(frame, place));
        return Octets.wrap(frame.array());
    }

    private static Octets seal(byte format, MessageLite message, long... place) {
        byte[] bytes = new byte[HEADER + message.getSerializedSize()];
        ByteBuffer frame = ByteBuffer.wrap(bytes);
        try {
            CodedOutputStream out =
                    CodedOutputStream.newInstance(bytes, HEADER, bytes.length - HEADER);
            message.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        frame.put(0, format);
        frame.putInt(CRC_AT, crc(frame, place));
        return Octets.wrap(bytes);
    }

    /**
     * Decodes the message in a frame. Fails with {@code CORRUPTION} if it is damaged, was written
     * by a newer version, or is inconsistent.
     */
    public static <M, T> T open(
            Octets octets, Parser<M> parser, Function<M, T> decode, long... place) {
        // The checksum and the parser would each copy a read-only buffer.
        ByteBuffer message = open(ByteBuffer.wrap(octets.shared()), place);
        try {
            return decode.apply(parser.parseFrom(message));
        } catch (MailException refusal) {
            throw refusal.error() == MailError.CORRUPTION ? refusal : Cause.NEWER_FORMAT.refusal();
        } catch (InvalidProtocolBufferException
                | IllegalArgumentException
                | IndexOutOfBoundsException unreadable) {
            throw Cause.NEWER_FORMAT.refusal();
        }
    }

    /**
     * Returns the encoded message in a frame, after checking that it was written at this location.
     * Can fail with {@code CORRUPTION}.
     */
    public static ByteBuffer open(ByteBuffer frame, long... place) {
        if (frame.remaining() < HEADER) {
            throw corruption("Stored data are truncated");
        }
        if (frame.getInt(CRC_AT) != crc(frame, place)) {
            throw corruption("Stored data are damaged");
        }
        if (frame.get(0) < FORMAT || frame.get(0) > WITH_LIVES) {
            throw Cause.NEWER_FORMAT.refusal();
        }
        return frame.slice(HEADER, frame.remaining() - HEADER);
    }

    private static int crc(ByteBuffer frame, long... place) {
        ByteBuffer begin = ByteBuffer.allocate(place.length * Long.BYTES + 1);
        for (long part : place) {
            begin.putLong(part);
        }
        begin.put(frame.get(0));
        CRC32C crc = new CRC32C();
        crc.update(begin.array());
        crc.update(frame.slice(HEADER, frame.capacity() - HEADER));
        return (int) crc.getValue();
    }

    /** The error for damaged data. */
    public static MailException corruption(String text) {
        return new MailException(MailError.CORRUPTION, text);
    }
}
