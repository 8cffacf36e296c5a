package io.culver.imap.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.culver.mime.LinkTokens;
import io.culver.mime.MessageReader;
import io.culver.mime.PartText;
import io.culver.mime.TextUse;
import io.culver.model.BodyFields;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Any body can be read as text of each kind that has a parser. */
public final class TextsFuzz {
    private TextsFuzz() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] octets) {
        for (String type :
                List.of(
                        "plain; format=flowed",
                        "html",
                        "enriched",
                        "calendar",
                        "xml",
                        "plain; charset=utf-7",
                        "plain; charset=hz-gb-2312")) {
            byte[] message =
                    ("Content-Type: text/" + type + "\r\n\r\n" + new String(octets, ISO_8859_1))
                            .getBytes(ISO_8859_1);
            var reader = new MessageReader();
            reader.accept(message, 0, message.length);
            readText(reader.finish().structure().fields(), octets);
        }
    }

    private static void readText(BodyFields fields, byte[] body) {
        try {
            for (TextUse use : TextUse.values()) {
                Optional<Reader> text = PartText.of(fields, new ByteArrayInputStream(body), use);
                if (text.isPresent()) {
                    var _ = LinkTokens.forms(text.get().readAllAsString());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
