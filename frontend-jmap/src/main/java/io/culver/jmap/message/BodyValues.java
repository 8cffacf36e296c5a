package io.culver.jmap.message;

import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.mime.BodyLists;
import io.culver.mime.Charsets;
import io.culver.mime.PartText;
import io.culver.mime.TransferEncoding;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.RawText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The texts that a call requests. RFC 8621 §4.2
 *
 * @param most octets of each in UTF-8; 0 for no limit
 */
record BodyValues(
        boolean ofText, boolean ofHtml, boolean ofAll, long most, RequestRooms.Room room) {
    /** Octets that any charset needs at most for one octet of the value: CRLF in UTF-32. */
    private static final int WIDEST = 8;

    JsonNode of(ReadEmail email) {
        ObjectNode values = Ijson.object();
        Set<BodyPart> parts =
                new LinkedHashSet<>(ofAll ? BodyLists.leaves(email.structure()) : List.of());
        if (ofText) {
            parts.addAll(email.lists().text());
        }
        if (ofHtml) {
            parts.addAll(email.lists().html());
        }
        parts.stream()
                .filter(it -> it.fields().type().octets().equalsIgnoreCase("text"))
                .forEach(it ->
                        values.set(
                                email.partId(it).orElseThrow(), room.keep(() -> value(email, it))));
        return values;
    }

    private JsonNode value(ReadEmail email, BodyPart part) {
        BodyFields fields = part.fields();
        long length =
                most == 0
                        ? part.body().length()
                        : Math.min(part.body().length(), WIDEST * most + 1024);
        room.take(length);
        try (InputStream decoded = email.decoded(part)) {
            byte[] octets = decoded.readNBytes((int) length);
            boolean isWhole = decoded.read() < 0;
            String text =
                    Ijson.clean(
                            PartText.ofDecoded(fields, new ByteArrayInputStream(octets))
                                    .readAllAsString()
                                    .replace("\r\n", "\n"));
            String cut = cut(text, fields.is("text", "html"));
            String charset = fields.parameter("charset").map(RawText::octets).orElse("us-ascii");
            boolean isSound =
                    TransferEncoding.of(fields.encoding()).isPresent()
                            && isValid(octets, charset, isWhole);
            return Ijson.object()
                    .put("value", cut)
                    .put("isEncodingProblem", !isSound)
                    .put("isTruncated", !isWhole || cut.length() < text.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Octets that are not the whole text may end inside a character, which is no fault. */
    private static boolean isValid(byte[] octets, String charset, boolean isWhole) {
        int mostDropped = isWhole ? 0 : WIDEST - 1;
        for (int dropped = 0; dropped <= mostDropped; dropped++) {
            byte[] rest = Arrays.copyOf(octets, octets.length - dropped);
            if (Charsets.decodeStrictly(rest, charset).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Between characters, and outside of tags. */
    private String cut(String text, boolean isHtml) {
        byte[] octets = most == 0 ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
        if (octets.length <= most) {
            return text;
        }
        int end = (int) most;
        while ((octets[end] & 0xC0) == 0x80) {
            end--;
        }
        String cut = new String(octets, 0, end, StandardCharsets.UTF_8);
        return isHtml && cut.lastIndexOf('<') > cut.lastIndexOf('>')
                ? cut.substring(0, cut.lastIndexOf('<'))
                : cut;
    }
}
