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

    /** The label of a part that continues the running text. */
    private static final String RUNNING = "+";

    /** The label of a part that is a text of its own. */
    private static final String ASIDE = "*";

    /** The result for a document whose text is missing. */
    public static DocumentText skipped(SkipReason reason) {
        return new DocumentText("", Optional.of(reason));
    }

    public void writeTo(DataOutputStream out) throws IOException {
        write(skipped.map(SkipReason::label).orElse(COMPLETE), text, out);
    }

    /** Writes a part of a long document's text. The response follows the last part. */
    public static void writePart(String text, boolean isRunning, DataOutputStream out)
            throws IOException {
        if (!text.isEmpty()) {
            write(isRunning ? RUNNING : ASIDE, text, out);
        }
    }

    private static void write(String label, String text, DataOutputStream out) throws IOException {
        byte[] octets = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(MAGIC);
        out.writeUTF(label);
        out.writeInt(octets.length);
        out.write(octets);
        out.flush();
    }

    /** Receives the parts of a long document's text. */
    public interface Parts {
        /** For a document that is not long. */
        Parts NONE = (_, _) -> false;

        /**
         * Returns false if there is no room for the part.
         *
         * @param isRunning whether the part continues the running text, or is a text of its own
         */
        boolean take(String text, boolean isRunning);

        /** Called when the worker has failed, and another one sends the text from its beginning. */
        default void restart() {}
    }

    /** What a worker sends: a part, or the response. */
    public record Frame(String label, String text) {
        /** Absent for a part. */
        public Optional<DocumentText> response() {
            return label.equals(RUNNING) || label.equals(ASIDE)
                    ? Optional.empty()
                    : Optional.of(new DocumentText(text, SkipReason.of(label)));
        }

        public boolean isRunning() {
            return label.equals(RUNNING);
        }

        /**
         * Reads a frame.
         *
         * @param charsMax the longest text, in characters
         * @throws StreamCorruptedException if the frame is malformed or too long
         */
        public static Frame readFrom(DataInputStream in, int charsMax) throws IOException {
            if (in.readInt() != MAGIC) {
                throw new StreamCorruptedException("not a response");
            }
            String label = in.readUTF();
            int length = in.readInt();
            boolean isPart = length > 0 && (label.equals(RUNNING) || label.equals(ASIDE));
            if (length < 0
                    || !(isPart || label.equals(COMPLETE) || SkipReason.of(label).isPresent())) {
                throw new StreamCorruptedException("malformed response");
            }
            if (length > 4L * charsMax) {
                throw new StreamCorruptedException("response is too long");
            }
            String text = decode(in.readNBytes(length), length);
            if (text.length() > charsMax) {
                throw new StreamCorruptedException("response is too long");
            }
            return new Frame(label, text);
        }
    }

    private static String decode(byte[] octets, int length) throws IOException {
        if (octets.length < length) {
            throw new StreamCorruptedException("response is incomplete");
        }
        return Utf8.decode(octets)
                .orElseThrow(() -> new StreamCorruptedException("response is not UTF-8"));
    }
}
