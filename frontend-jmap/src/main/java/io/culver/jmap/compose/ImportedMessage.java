package io.culver.jmap.compose;

import io.culver.imap.store.OctetWriter;
import io.culver.jmap.message.Blobs;
import io.culver.mime.HeaderBlock;
import io.culver.mime.SentDate;
import io.culver.model.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** A blob that is taken as a message. RFC 8621 §4.8 */
public final class ImportedMessage implements OctetWriter {
    private static final int PIECE = 64 << 10;

    /** A field, maybe after the line that begins a message in an mbox. */
    private static final Pattern BEGINNING =
            Pattern.compile("(?:From [^\\n]*+\\n)?[!-9;-~]++[ \\t]*+:");

    private static final Pattern HEADER_END = Pattern.compile("\\n\\r?\\n");
    private final Supplier<InputStream> blob;
    private final String beginning;

    public ImportedMessage(Supplier<InputStream> blob) {
        this.blob = blob;
        beginning = RawText.of(Blobs.read(blob.get(), PIECE)).octets();
    }

    public boolean isMessage() {
        return BEGINNING.matcher(beginning).lookingAt();
    }

    /** The time of the newest Received. */
    public Optional<Instant> received() {
        return HeaderBlock.firstOf(
                        new RawText(HEADER_END.split(beginning, 2)[0] + "\n").toBytes(), "Received")
                .value("Received")
                .map(RawText::octets)
                .flatMap(it -> SentDate.moment(new RawText(it.substring(it.lastIndexOf(';') + 1))));
    }

    /** One whose first line ends in CRLF stays as it is: it may have binary parts. */
    @Override
    public void writeTo(OutputStream out) throws IOException {
        if (beginning.startsWith("\r", beginning.indexOf('\n') - 1)) {
            blob.get().transferTo(out);
        } else {
            writeWithCrlf(blob.get(), out);
        }
    }

    static void writeWithCrlf(InputStream in, OutputStream out) throws IOException {
        int last = 0;
        for (byte[] piece = in.readNBytes(PIECE); piece.length > 0; piece = in.readNBytes(PIECE)) {
            int from = 0;
            for (int at = 0; at < piece.length; at++) {
                if (piece[at] == '\n' && last != '\r') {
                    out.write(piece, from, at - from);
                    out.write('\r');
                    from = at;
                }
                last = piece[at];
            }
            out.write(piece, from, piece.length - from);
        }
    }
}
