package io.culver.transfer.list;

import io.culver.transfer.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;

/**
 * Decodes a file as {@link TextFile} describes, piece by piece. Drops byte order marks, also those
 * of joined files, and the end-of-file mark of DOS. Reads throw {@link InvalidInputException}.
 */
final class TextReader extends Reader {
    /** The characters of a row, with the comments before it: a parser has them in memory. */
    static final int ROW_LENGTH = 32 << 20;

    private static final char END_OF_FILE = 0x1A;
    private static final String LINE_ENDS = "\n\r\u0085\u2028\u2029";

    /** The first octets of a ZIP archive, such as .xlsx and .ods, and those of .xls. */
    private static final Set<String> WORKBOOKS = Set.of("504b0304", "d0cf11e0");

    private static final int FIRST_OCTETS = 4;

    private final Reader decoded;
    private final boolean isWorkbook;
    private final String file;
    private final char[] buffer = new char[8192];
    private int position;
    private int end;
    private boolean isAtLineStart = true;
    private long rowLength;

    /**
     * @param file its name, for the user
     */
    TextReader(InputStream octets, String file) throws IOException {
        var stream = new PushbackInputStream(octets, FIRST_OCTETS);
        byte[] first = stream.readNBytes(FIRST_OCTETS);
        stream.unread(first);
        this.decoded = new InputStreamReader(stream, charset(first).newDecoder());
        this.isWorkbook = WORKBOOKS.contains(HexFormat.of().formatHex(first));
        this.file = file;
    }

    /**
     * Recognizes UTF-16 by its byte order mark, or by the zero octet of an ASCII character at the
     * beginning.
     */
    private static Charset charset(byte[] octets) {
        if (octets.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if (octets[0] == 0 || octets[0] == (byte) 0xFE) {
            return StandardCharsets.UTF_16BE;
        }
        return octets[1] == 0 || octets[0] == (byte) 0xFF
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }

    /** What is read from now on counts for the next row. */
    void endRow() {
        rowLength = 0;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        int count = 0;
        while (count < length && hasNext()) {
            char next = buffer[position++];
            if (next == '\0') {
                throw notText();
            }
            boolean isMark =
                    (next == '\uFEFF' && isAtLineStart) || (next == END_OF_FILE && !hasNext());
            if (!isMark) {
                isAtLineStart = LINE_ENDS.indexOf(next) >= 0;
                into[offset + count++] = next;
            }
        }
        rowLength += count;
        if (rowLength > ROW_LENGTH) {
            throw new InvalidInputException(
                    file + " has a row of more than 32 MiB: a quote may not be closed");
        }
        return count == 0 && length > 0 ? -1 : count;
    }

    private boolean hasNext() throws IOException {
        if (position == end) {
            try {
                end = decoded.read(buffer);
                position = 0;
            } catch (CharacterCodingException _) {
                // Code pages cannot be told apart, and a wrong guess would change passwords.
                throw notText();
            }
        }
        return position < end;
    }

    private InvalidInputException notText() {
        if (isWorkbook) {
            return new InvalidInputException(
                    file
                            + " is a workbook or an archive, not text: save the sheet as \"CSV UTF-8\"");
        }
        return new InvalidInputException(
                file + " is not in UTF-8: save it so, in a spreadsheet as \"CSV UTF-8\"");
    }

    @Override
    public void close() throws IOException {
        decoded.close();
    }
}
