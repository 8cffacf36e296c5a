package io.culver.jmap.message;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.mime.MessageText;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.RawText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** The requested properties of body parts. RFC 8621 §4.1.4 */
final class PartProperties {
    private final RequestRooms.Room room;
    private final Map<String, BiFunction<ReadEmail, BodyPart, JsonNode>> wanted =
            new LinkedHashMap<>();

    PartProperties(Given arguments, RequestRooms.Room room) {
        this.room = room;
        arguments
                .names(
                        "bodyProperties",
                        "partId blobId size name type charset disposition cid language location")
                .forEach(it -> wanted.put(it, property(it)));
    }

    boolean needsWholeHeader() {
        return wanted.keySet().stream().anyMatch(HeaderProperties::needsWholeHeader);
    }

    /** A multipart always has its {@code subParts}: a structure would be of no use without them. */
    JsonNode of(ReadEmail email, BodyPart part) {
        ObjectNode json =
                room.keep(() -> {
                    ObjectNode own = Ijson.object();
                    wanted.forEach((name, value) -> own.set(name, value.apply(email, part)));
                    return own;
                });
        return part instanceof BodyPart.Multipart it
                ? json.set("subParts", of(email, it.parts()))
                : json;
    }

    JsonNode of(ReadEmail email, List<BodyPart> parts) {
        return Ijson.array(parts.stream().map(it -> of(email, it)));
    }

    private BiFunction<ReadEmail, BodyPart, JsonNode> property(String name) {
        return switch (name) {
            case "partId" -> (email, part) -> Ijson.text(email.partId(part));
            case "blobId" ->
                    (email, part) ->
                            Ijson.text(email.partId(part).map(it -> email.blobId() + "-" + it));
            case "size" -> (email, part) -> LongNode.valueOf(email.size(part));
            case "name" -> (_, part) -> Ijson.text(MessageText.fileName(part.fields()));
            case "type" -> text(fields -> Optional.of(mediaType(fields)));
            case "charset" -> text(PartProperties::charset);
            case "disposition" -> text(PartProperties::disposition);
            case "cid" ->
                    (_, part) -> Ijson.text(part.fields().id().map(PartProperties::contentId));
            case "language" -> (_, part) -> Ijson.texts(languages(part.fields()));
            case "location" -> text(PartProperties::location);
            case "subParts" -> (_, _) -> NullNode.instance;
            default -> {
                Function<List<WrittenField>, JsonNode> field = HeaderProperties.of(name, room);
                yield (email, part) -> field.apply(email.header(part, room));
            }
        };
    }

    private static BiFunction<ReadEmail, BodyPart, JsonNode> text(
            Function<BodyFields, Optional<String>> octets) {
        return (_, part) -> Ijson.text(octets.apply(part.fields()).map(WrittenField::utf8));
    }

    private static String mediaType(BodyFields fields) {
        return (fields.type() + "/" + fields.subtype()).toLowerCase(Locale.ROOT);
    }

    /** Only text has a charset, which is US-ASCII unless the part names one. */
    private static Optional<String> charset(BodyFields fields) {
        String charset = fields.parameter("charset").map(RawText::octets).orElse("us-ascii");
        boolean isText = fields.type().octets().equalsIgnoreCase("text");
        return isText ? Optional.of(charset) : Optional.empty();
    }

    private static Optional<String> disposition(BodyFields fields) {
        return fields.disposition().map(given -> given.type().octets().toLowerCase(Locale.ROOT));
    }

    /** The id inside the angle brackets, or the whole value if the sender has left those out. */
    private static String contentId(RawText value) {
        List<String> ids = new WrittenField("cid", value).bracketed();
        return ids.isEmpty() ? WrittenField.utf8(value.octets()) : ids.getFirst();
    }

    private static List<String> languages(BodyFields fields) {
        return fields.languages().stream().map(RawText::octets).toList();
    }

    /** A URI has no white space: any in the field comes from folding. */
    private static Optional<String> location(BodyFields fields) {
        return fields.location().map(uri -> uri.octets().replaceAll("[ \\t]", ""));
    }
}
