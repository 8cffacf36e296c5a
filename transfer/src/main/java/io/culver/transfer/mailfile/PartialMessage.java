package io.culver.transfer.mailfile;

import io.culver.mime.MessageReader;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.transfer.mailfile.tree.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.output.CloseShieldOutputStream;

/**
 * Puts attachments back into a message of Apple Mail, which has left their parts without a body.
 */
record PartialMessage(List<Attachment> attachments) {
    private static final Pattern MARK = field("X-Apple-Content-Length");
    private static final Pattern ENCODING = field("Content-Transfer-Encoding");

    /** A longer body is not just the empty lines that Apple Mail leaves. */
    private static final int BLANK_MAX = 16;

    /**
     * @param part the number of its part. RFC 9051 §6.4.5.1
     */
    record Attachment(String part, String name, FileTree.Content content) {}

    private static Pattern field(String name) {
        return Pattern.compile("(?imd)^" + name + ":.*(\\n[ \\t].*)*\\n?");
    }

    /**
     * Writes the whole message.
     *
     * @param message with CRLF line ends
     * @param missing gets the names of the attachments for which there is no file
     */
    void insert(byte[] message, OutputStream out, List<String> missing) throws IOException {
        var reader = new MessageReader();
        reader.accept(message, 0, message.length);
        Map<String, BodyPart> empty = new LinkedHashMap<>();
        findInMessage(message, reader.finish().structure(), "", empty);
        int done = 0;
        for (Map.Entry<String, BodyPart> each : empty.entrySet()) {
            BodyPart part = each.getValue();
            String header = text(message, part.header().offset(), part.header().end());
            Optional<Attachment> file =
                    attachments.stream()
                            .filter(it -> it.part.equals(each.getKey()))
                            .max(Comparator.comparing(it -> header.contains(it.name)));
            if (file.isPresent()) {
                out.write(message, done, (int) part.header().offset() - done);
                write(header, part.fields(), file.get(), out);
                done = (int) part.body().end();
                if (done < message.length && message[done] != '\r') {
                    out.write('\n');
                }
            } else if (MARK.matcher(header).find() || name(part.fields()).isPresent()) {
                missing.add(name(part.fields()).orElse("part " + each.getKey()));
            }
        }
        out.write(message, done, message.length - done);
    }

    /** A message that is not multipart has the one part 1. */
    private static void findInMessage(
            byte[] message, BodyPart content, String prefix, Map<String, BodyPart> empty) {
        List<BodyPart> parts =
                content instanceof BodyPart.Multipart it ? it.parts() : List.of(content);
        for (int i = 0; i < parts.size(); i++) {
            BodyPart part = parts.get(i);
            String number = prefix + (i + 1);
            if (part.body().length() <= BLANK_MAX
                    && text(message, part.body().offset(), part.body().end()).isBlank()) {
                empty.put(number, part);
            } else if (part instanceof BodyPart.Embedded embedded) {
                findInMessage(message, embedded.content(), number + ".", empty);
            } else if (part instanceof BodyPart.Multipart) {
                findInMessage(message, part, number + ".", empty);
            }
        }
    }

    /** Encodes in base64 whatever had an encoding, except a message. RFC 2046 §5.2.1 */
    private static void write(String header, BodyFields fields, Attachment file, OutputStream out)
            throws IOException {
        String encoding = fields.encoding().octets().toLowerCase(Locale.ROOT);
        boolean isPlain = encoding.equals("7bit") || encoding.equals("8bit");
        boolean isText =
                Stream.of("text", "message").anyMatch(fields.type().octets()::equalsIgnoreCase);
        boolean isAsItIs = file.name.endsWith(".emlxpart") || (isPlain && isText);
        String own = MARK.matcher(header).replaceAll("");
        if (!isAsItIs && !encoding.equals("base64")) {
            own =
                    ENCODING.matcher(own).replaceAll("").stripTrailing()
                            + "\nContent-Transfer-Encoding: base64";
        }
        out.write(
                (own.strip() + (own.isBlank() ? "\n" : "\n\n"))
                        .getBytes(StandardCharsets.ISO_8859_1));
        OutputStream shielded = CloseShieldOutputStream.wrap(out);
        try (InputStream in = file.content.open();
                OutputStream body = isAsItIs ? shielded : Base64.getMimeEncoder().wrap(shielded)) {
            in.transferTo(body);
        }
    }

    private static Optional<String> name(BodyFields fields) {
        return Stream.concat(
                        fields.disposition().stream().flatMap(it -> it.parameters().stream()),
                        fields.parameters().stream())
                .filter(it -> it.name().octets().matches("(?i)(file)?name(\\*.*)?"))
                .map(it -> it.value().octets())
                .findFirst();
    }

    private static String text(byte[] message, long from, long to) {
        return new String(message, (int) from, (int) (to - from), StandardCharsets.ISO_8859_1);
    }
}
