package io.culver.jmap.compose;

import io.culver.imap.store.OctetWriter;
import jakarta.mail.internet.ContentType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.angus.mail.util.QPEncoderStream;

/** A MIME entity that can be written any number of times, with the same octets. RFC 2045 */
record NewPart(NewHeader header, ContentType type, OctetWriter body) implements OctetWriter {
    private static final String ENCODING = "Content-Transfer-Encoding";

    /** Whole lines of base64. */
    private static final int PIECE = 57 * 1024;

    NewPart {
        header.add("Content-Type", ContinuedParameters.in(type.toString()));
    }

    static NewPart text(NewHeader header, ContentType type, String text) {
        type.setParameter("charset", "utf-8");
        boolean isPlain =
                text.lines()
                        .allMatch(line ->
                                line.length() <= 78
                                        && line.chars().allMatch(it -> it > 0 && it < 0x7F));
        header.add(ENCODING, isPlain ? "7bit" : "quoted-printable");
        return new NewPart(
                header,
                type,
                out -> {
                    OutputStream encoded = isPlain ? out : new QPEncoderStream(out);
                    encoded.write(
                            text.replaceAll("\r\n?|\n", "\r\n").getBytes(StandardCharsets.UTF_8));
                    encoded.flush();
                });
    }

    /** An attached message must not be encoded. RFC 2046 §5.2.1 */
    static NewPart blob(NewHeader header, ContentType type, Supplier<InputStream> blob) {
        boolean isMessage = type.match("message/*");
        header.add(ENCODING, isMessage ? "8bit" : "base64");
        return new NewPart(
                header,
                type,
                isMessage
                        ? out -> ImportedMessage.writeWithCrlf(blob.get(), out)
                        : out -> {
                            InputStream in = blob.get();
                            for (byte[] piece = in.readNBytes(PIECE);
                                    piece.length > 0;
                                    piece = in.readNBytes(PIECE)) {
                                out.write(Base64.getMimeEncoder().encode(piece));
                                write("\r\n", out);
                            }
                        });
    }

    static NewPart multipart(
            NewHeader header, ContentType type, String boundary, List<NewPart> parts) {
        type.setParameter("boundary", boundary);
        if (type.match("multipart/related")
                && !parts.isEmpty()
                && type.getParameter("type") == null) {
            type.setParameter("type", parts.getFirst().type.getBaseType()); // RFC 2387 §3.1
        }
        return new NewPart(
                header,
                type,
                out -> {
                    for (NewPart it : parts) {
                        write("--" + boundary + "\r\n", out);
                        it.writeTo(out);
                        write("\r\n", out);
                    }
                    write("--" + boundary + "--\r\n", out);
                });
    }

    private static void write(String text, OutputStream out) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        out.write(header.octets());
        body.writeTo(out);
    }
}
