package io.culver.lmtp.session;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.DataDecoder;
import io.culver.lmtp.protocol.RefusedException;
import io.culver.lmtp.protocol.Reply;
import io.culver.model.Utf8;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads what the client sends: command lines, and messages by DATA or BDAT. */
final class SessionInput {
    /** Of lines that are not in UTF-8. It has the letters of Latin-1, and no further controls. */
    private static final Charset LEGACY = Charset.forName("windows-1252");

    private final ClientConnection connection;
    private byte[] octets = new byte[0];
    private int next;

    SessionInput(ClientConnection connection) {
        this.connection = connection;
    }

    /** Drops what has arrived after the last command. */
    void discard() {
        next = octets.length;
    }

    private void await(boolean isBetweenCommands) {
        if (next == octets.length) {
            octets = connection.read(isBetweenCommands);
            next = 0;
        }
    }

    /** The next command line. Fails with {@link RefusedException} if it is too long. */
    String readLine() {
        var line = new ByteArrayOutputStream();
        int length = 0;
        await(true);
        while (octets[next] != '\n') {
            if (length++ < LmtpLimits.LINE) {
                line.write(octets[next]);
            } else if (length > LmtpLimits.ENDLESS_LINE) {
                throw new RefusedException(Reply.CLOSING, "4.5.2", "The line has no end");
            }
            next++;
            await(false);
        }
        next++;
        if (length > LmtpLimits.LINE) {
            throw new RefusedException(500, "5.5.2", "The line is too long");
        }
        String text = text(line.toByteArray());
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    /** The next whole lines that have arrived, which stay unread. Does not wait. */
    List<String> arrivedLines(int most) {
        List<String> lines = new ArrayList<>();
        int start = next;
        for (int i = next;
                i < octets.length && lines.size() < most && i - start <= LmtpLimits.LINE;
                i++) {
            if (octets[i] == '\n') {
                int end = i > start && octets[i - 1] == '\r' ? i - 1 : i;
                lines.add(text(Arrays.copyOfRange(octets, start, end)));
                start = i + 1;
            }
        }
        return lines;
    }

    private static String text(byte[] line) {
        return Utf8.decode(line).orElseGet(() -> new String(line, LEGACY));
    }

    /** Reads the message that follows DATA. */
    void readData(DataDecoder.Sink sink) {
        var decoder = new DataDecoder();
        while (!decoder.isComplete()) {
            await(false);
            next = decoder.decode(octets, next, sink);
        }
    }

    /** Reads the octets that follow BDAT. */
    void readChunk(long size, DataDecoder.Sink sink) {
        long left = size;
        while (left > 0) {
            await(false);
            int count = (int) Math.min(left, octets.length - next);
            sink.write(Arrays.copyOfRange(octets, next, next + count), count);
            next += count;
            left -= count;
        }
    }
}
