package io.culver.perf.measure;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Repeats the messages of an mbox file. The first round is unchanged; in each later one, numbers
 * and some words differ, as in new mail. RFC 4155
 */
public final class MboxMail {
    private static final byte[] FROM = "From ".getBytes(StandardCharsets.US_ASCII);

    private final byte[] octets;
    private final List<Integer> starts = new ArrayList<>();
    private int next;
    private int round;

    /**
     * @throws IllegalArgumentException if the file contains no message
     */
    public MboxMail(Path mbox) throws IOException {
        this.octets = Files.readAllBytes(mbox);
        for (int i = 0; i < octets.length; i++) {
            if ((i == 0 || octets[i - 1] == '\n') && isFrom(i)) {
                starts.add(i);
            }
        }
        if (starts.isEmpty()) {
            throw new IllegalArgumentException("no mail in " + mbox);
        }
        starts.add(octets.length);
    }

    private boolean isFrom(int at) {
        for (int i = 0; i < FROM.length; i++) {
            if (at + i >= octets.length || octets[at + i] != FROM[i]) {
                return false;
            }
        }
        return true;
    }

    /**
     * Writes the next messages to an mbox file.
     *
     * @return the number of octets, without added header fields
     */
    public long writeMbox(Path file, int count) throws IOException {
        long written = 0;
        try (var out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
            for (int i = 0; i < count; i++) {
                written += writeNext(out);
            }
        }
        return written;
    }

    /** The next messages as octets for APPEND. */
    public List<byte[]> messages(int count) throws IOException {
        List<byte[]> messages = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            var out = new ByteArrayOutputStream();
            var _ = writeNext(out);
            String entry = out.toString(StandardCharsets.ISO_8859_1);
            String message = entry.substring(entry.indexOf('\n') + 1).replaceAll("\r?\n", "\r\n");
            messages.add(message.getBytes(StandardCharsets.ISO_8859_1));
        }
        return messages;
    }

    private int writeNext(OutputStream out) throws IOException {
        byte[] message = Arrays.copyOfRange(octets, starts.get(next), starts.get(next + 1));
        VariedMail.vary(message, round);
        int written = write(message, out);
        next = (next + 1) % (starts.size() - 1);
        round += next == 0 ? 1 : 0;
        return written;
    }

    /**
     * Writes a message. Copies get a header field with their number, because an import skips
     * duplicates.
     */
    private int write(byte[] message, OutputStream out) throws IOException {
        int fields = 0;
        while (fields < message.length && message[fields] != '\n') {
            fields++;
        }
        fields = Math.min(fields + 1, message.length);
        byte[] copy = ("X-Copy: " + round + "\n").getBytes(StandardCharsets.US_ASCII);
        out.write(message, 0, fields);
        if (round > 0) {
            out.write(copy);
        }
        out.write(message, fields, message.length - fields);
        return message.length;
    }
}
