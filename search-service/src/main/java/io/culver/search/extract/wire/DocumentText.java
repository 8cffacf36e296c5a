package io.culver.search.extract.wire;

import io.culver.model.Utf8;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The text of a document.
 *
 * @param skipped the reason if text is missing
 */
public record DocumentText(String text, Optional<SkipReason> skipped) {
    /** Begins each response, and distinguishes it from a library's output. */
    private static final int MAGIC = 0x43554c54;

    private static final String COMPLETE = "";

    /** The result for a document whose text is missing. */
    public static DocumentText skipped(SkipReason reason) {
        return new DocumentText("", Optional.of(reason));
    }

    public void writeTo(DataOutputStream out) throws IOException {
        byte[] octets = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(MAGIC);
        out.writeUTF(skipped.map(SkipReason::label).orElse(COMPLETE));
        out.writeInt(octets.length);
        out.write(octets);
        out.flush();
    }

    /**
     * Reads a response.
     *
     * @param charsMax the longest text, in characters
     * @throws StreamCorruptedException if the response is malformed or too long
     */
    public static DocumentText readFrom(DataInputStream in, int charsMax) throws IOException {
        if (in.readInt() != MAGIC) {
            throw new StreamCorruptedException("not a response");
        }
        String label = in.readUTF();
        Optional<SkipReason> skipped = SkipReason.of(label);
        int length = in.readInt();
        if ((skipped.isEmpty() && !label.equals(COMPLETE)) || length < 0) {
            throw new StreamCorruptedException("malformed response");
        }
        if (length > 4L * charsMax) {
            throw new StreamCorruptedException("response is too long");
        }
        String text = decode(in.readNBytes(length), length);
        if (text.length() > charsMax) {
            throw new StreamCorruptedException("response is too long");
        }
        return new DocumentText(text, skipped);
    }

    private static String decode(byte[] octets, int length) throws IOException {
        if (octets.length < length) {
            throw new StreamCorruptedException("response is incomplete");
        }
        return Utf8.decode(octets)
                .orElseThrow(() -> new StreamCorruptedException("response is not UTF-8"));
    }
}
