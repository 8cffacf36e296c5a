package io.culver.perf.server;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * An uncompressed frame of version 4 of the CQL native protocol. Sections are those of Cassandra's
 * {@code native_protocol_v4.spec}.
 */
final class CqlFrame {
    private static final int HEADER = 9; // §2
    private static final int FLAGS_AT = 1;
    private static final int STREAM_AT = 2;
    private static final int OPCODE_AT = 4;
    private static final int LENGTH_AT = 5;
    private static final int HAS_WARNINGS = 0x08;

    private static final int QUERY = 0x07; // §2.4
    private static final int RESULT = 0x08;
    private static final int PREPARE = 0x09;
    private static final int EXECUTE = 0x0A;
    private static final int BATCH = 0x0D;

    private static final int ROWS = 2; // §4.2.5
    private static final int PREPARED = 4;
    private static final int ONE_TABLE = 0x01;
    private static final int HAS_MORE_PAGES = 0x02;
    private static final int NO_METADATA = 0x04;
    private static final int LIST = 0x20;
    private static final int MAP = 0x21;
    private static final int SET = 0x22;
    private static final int USER_TYPE = 0x30;
    private static final int TUPLE = 0x31;

    private static final int SERIAL = 0x08; // §3
    private static final int LOCAL_SERIAL = 0x09;

    private final byte[] octets;

    private CqlFrame(byte[] octets) {
        this.octets = octets;
    }

    static CqlFrame read(DataInputStream in) throws IOException {
        byte[] header = new byte[HEADER];
        in.readFully(header);
        int length = ByteBuffer.wrap(header).getInt(LENGTH_AT);
        byte[] octets = Arrays.copyOf(header, HEADER + length);
        in.readFully(octets, HEADER, length);
        return new CqlFrame(octets);
    }

    void writeTo(OutputStream out) throws IOException {
        out.write(octets);
    }

    String asText() {
        return new String(octets, StandardCharsets.ISO_8859_1);
    }

    int size() {
        return octets.length;
    }

    /** The number that a response shares with its request. */
    short stream() {
        return ByteBuffer.wrap(octets).getShort(STREAM_AT);
    }

    boolean isPreparation() {
        return octets[OPCODE_AT] == PREPARE;
    }

    /** The text of a request's statement, or its id if it is prepared; the first of a batch. */
    Optional<String> statement() {
        ByteBuffer body = body();
        return switch (octets[OPCODE_AT]) {
            case QUERY, PREPARE -> Optional.of(text(body));
            case EXECUTE -> Optional.of(id(body));
            case BATCH -> {
                skip(body, Byte.BYTES + Short.BYTES); // its type and size, §4.1.7
                yield Optional.of(body.get() == 0 ? text(body) : id(body));
            }
            default -> Optional.empty();
        };
    }

    /** Whether this request has a serial consistency level, which follows its statement. §4.1.4 */
    boolean isSerial() {
        int opcode = octets[OPCODE_AT];
        if (opcode != QUERY && opcode != EXECUTE) {
            return false;
        }
        ByteBuffer body = body();
        skip(body, opcode == QUERY ? body.getInt() : body.getShort());
        int level = body.getShort();
        return level == SERIAL || level == LOCAL_SERIAL;
    }

    /** The id of the statement that this response has prepared. */
    Optional<String> preparedId() {
        return result(PREPARED).map(CqlFrame::id);
    }

    /** The number of rows in this response. */
    int rows() {
        return result(ROWS).map(CqlFrame::rows).orElse(0);
    }

    /** §4.2.5.2 */
    private static int rows(ByteBuffer body) {
        int flags = body.getInt();
        int columns = body.getInt();
        if ((flags & HAS_MORE_PAGES) != 0) {
            skip(body, body.getInt());
        }
        if ((flags & NO_METADATA) == 0) {
            boolean isOneTable = (flags & ONE_TABLE) != 0;
            skipStrings(body, isOneTable ? 2 : 0);
            for (int i = 0; i < columns; i++) {
                skipStrings(body, isOneTable ? 1 : 3);
                skipType(body);
            }
        }
        return body.getInt();
    }

    private static void skipType(ByteBuffer body) {
        int type = body.getShort();
        if (type == LIST || type == SET || type == MAP) {
            skipType(body);
        }
        if (type == MAP) {
            skipType(body);
        }
        if (type == USER_TYPE || type == TUPLE) {
            boolean hasNames = type == USER_TYPE;
            skipStrings(body, hasNames ? 2 : 0);
            for (int fields = body.getShort(); fields > 0; fields--) {
                skipStrings(body, hasNames ? 1 : 0);
                skipType(body);
            }
        }
    }

    private Optional<ByteBuffer> result(int kind) {
        if (octets[OPCODE_AT] != RESULT) {
            return Optional.empty();
        }
        ByteBuffer body = body();
        if ((octets[FLAGS_AT] & HAS_WARNINGS) != 0) {
            skipStrings(body, body.getShort());
        }
        return body.getInt() == kind ? Optional.of(body) : Optional.empty();
    }

    private ByteBuffer body() {
        return ByteBuffer.wrap(octets, HEADER, octets.length - HEADER);
    }

    private static String text(ByteBuffer body) {
        return new String(take(body, body.getInt()), StandardCharsets.UTF_8);
    }

    private static String id(ByteBuffer body) {
        return HexFormat.of().formatHex(take(body, body.getShort()));
    }

    private static byte[] take(ByteBuffer body, int length) {
        byte[] taken = new byte[length];
        body.get(taken);
        return taken;
    }

    private static void skipStrings(ByteBuffer body, int count) {
        for (int i = 0; i < count; i++) {
            skip(body, Short.toUnsignedInt(body.getShort()));
        }
    }

    private static void skip(ByteBuffer body, int length) {
        body.position(body.position() + length);
    }

    boolean hasWarnings() {
        return (octets[FLAGS_AT] & HAS_WARNINGS) != 0;
    }
}
