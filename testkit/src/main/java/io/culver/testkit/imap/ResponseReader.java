package io.culver.testkit.imap;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Splits a server's stream into responses. After a timeout, the next read resumes in the middle of
 * the response.
 */
final class ResponseReader {
    static final int INITIAL_BUFFER = 64 * 1024;

    /**
     * Enough for a message of 100 MB. A longer response fails the test instead of exhausting
     * memory.
     */
    private static final int MAX_RESPONSE = 128 * 1024 * 1024;

    private final InputStream in;
    private final int spare; // the room that the buffer has at first, and gains when it grows
    private byte[] buffer;
    private int start; // of the response being read
    private int end; // of what has been received
    private int line; // start of the line being scanned, after the last literal
    private int scan; // there is no CRLF between line and scan

    ResponseReader(InputStream in) {
        this(in, INITIAL_BUFFER);
    }

    ResponseReader(InputStream in, int spare) {
        this.in = in;
        this.spare = spare;
        this.buffer = new byte[spare];
    }

    /**
     * @throws EOFException if the server has closed the connection
     * @throws IOException if a response is longer than {@link #MAX_RESPONSE}
     */
    ResponseLine next() throws IOException {
        while (true) {
            int crlf = findCrlf();
            if (crlf < 0) {
                fill();
                continue;
            }
            long literal = LiteralMark.lengthBefore(buffer, line, crlf);
            if (literal == LiteralMark.NONE) {
                return take(crlf);
            }
            if (literal > MAX_RESPONSE - (crlf - start)) {
                throw new IOException("literal of " + literal + " octets");
            }
            line = crlf + 2 + (int) literal;
            scan = line;
            ensureCapacity(line - start);
        }
    }

    /** Returns the octets after the last response, which may be compressed. */
    byte[] unread() {
        return Arrays.copyOfRange(buffer, start, end);
    }

    private int findCrlf() {
        for (; scan < end - 1; scan++) {
            if (buffer[scan] == '\r' && buffer[scan + 1] == '\n') {
                return scan;
            }
        }
        return -1;
    }

    private ResponseLine take(int crlf) {
        var response = new ResponseLine(Arrays.copyOfRange(buffer, start, crlf));
        start = crlf + 2;
        if (start == end) {
            start = 0;
            end = 0;
        }
        line = start;
        scan = start;
        return response;
    }

    private void fill() throws IOException {
        if (end == buffer.length) {
            ensureCapacity(end - start + spare);
        }
        int count = in.read(buffer, end, buffer.length - end);
        if (count < 0) {
            throw new EOFException("the server has closed the connection");
        }
        end += count;
    }

    /** Makes room for a response of {@code needed} octets. May move the response to the front. */
    private void ensureCapacity(int needed) throws IOException {
        if (start + needed < buffer.length) {
            return;
        }
        if (needed > MAX_RESPONSE) {
            throw new IOException("response of more than " + MAX_RESPONSE + " octets");
        }
        int length = Math.max(needed + spare, Math.min(2 * (end - start), MAX_RESPONSE));
        byte[] target = length > buffer.length ? new byte[length] : buffer;
        System.arraycopy(buffer, start, target, 0, end - start);
        buffer = target;
        end -= start;
        line -= start;
        scan -= start;
        start = 0;
    }
}
