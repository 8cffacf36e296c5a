package io.culver.imap.fuzz;

import io.culver.mime.DecodedPart;
import io.culver.mime.TransferEncoding;
import io.culver.model.Span;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Function;

/** A part that is decoded from any offset has the octets of the whole. RFC 2045 §6 */
public final class DecodingFuzz {
    private DecodingFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        Function<Span, InputStream> message =
                it -> new ByteArrayInputStream(octets, (int) it.offset(), (int) it.length());
        try {
            for (TransferEncoding encoding : TransferEncoding.values()) {
                byte[] whole = encoding.decode(new ByteArrayInputStream(octets)).readAllBytes();
                var part = new DecodedPart(encoding, new Span(0, octets.length));
                int offset = whole.length * 2 / 3;
                if (part.size(message) != whole.length
                        || !Arrays.equals(
                                part.open(message, offset).readAllBytes(),
                                Arrays.copyOfRange(whole, offset, whole.length))) {
                    throw new AssertionError(encoding + " differs from " + offset + " on");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
