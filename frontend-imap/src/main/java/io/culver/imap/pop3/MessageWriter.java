package io.culver.imap.pop3;

import io.culver.imap.wire.ResponseWriter;

/**
 * Writes one message as the lines of a response, with a further dot before each line that begins
 * with one. Lines that end in LF alone stay so, as sizes must be exact; they count as lines, as in
 * most clients. RFC 1939 §3
 */
final class MessageWriter {
    /** As a number of lines: the whole message. */
    static final long ALL = Long.MAX_VALUE;

    private final ResponseWriter out;
    private long linesLeft;
    private boolean isInBody;
    private boolean isDone;

    /** Octets of the current line so far. */
    private long column;

    private boolean isAfterCr;

    /** Whether an LF without CR is held back, as it may be the last octet. */
    private boolean holdsLf;

    /**
     * @param bodyLines how many lines to write after the header and its empty line
     */
    MessageWriter(ResponseWriter out, long bodyLines) {
        this.out = out;
        this.linesLeft = bodyLines;
    }

    boolean takesAll() {
        return linesLeft == ALL;
    }

    /** Whether further octets are ignored. */
    boolean isDone() {
        return isDone;
    }

    void write(byte[] piece) {
        if (isDone || piece.length == 0) {
            return;
        }
        if (holdsLf) {
            out.atom("\n");
        }
        int unwritten = 0;
        int at = 0;
        boolean isBareLf = false;
        while (at < piece.length && !isDone) {
            if (column == 0 && piece[at] == '.') {
                out.octets(piece, unwritten, at).atom(".");
                unwritten = at;
            }
            int end = endOfLine(piece, at);
            column += end - at;
            isAfterCr = end > at ? piece[end - 1] == '\r' : isAfterCr;
            isBareLf = end < piece.length && !isAfterCr;
            if (end < piece.length) {
                countLine();
            }
            at = Math.min(end + 1, piece.length);
        }
        holdsLf = isBareLf;
        out.octets(piece, unwritten, holdsLf ? at - 1 : at);
    }

    private static int endOfLine(byte[] piece, int from) {
        int at = from;
        while (at < piece.length && piece[at] != '\n') {
            at++;
        }
        return at;
    }

    private void countLine() {
        if (isInBody) {
            linesLeft--;
        }
        isInBody |= column == (isAfterCr ? 1 : 0);
        isDone = isInBody && linesLeft == 0;
        column = 0;
        isAfterCr = false;
    }

    /** Ends the last line with CRLF, without which clients would not find the final dot. */
    void end() {
        if (holdsLf || column > 0) {
            out.atom(isAfterCr ? "\n" : "\r\n");
        }
    }
}
