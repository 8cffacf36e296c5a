package io.culver.jmap.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
            case "type" ->
                    text(it ->
                            Optional.of((it.type() + "/" + it.subtype()).toLowerCase(Locale.ROOT)));
            case "charset" ->
                    text(it ->
                            it.parameter("charset")
                                    .map(RawText::octets)
                                    .or(() -> Optional.of("us-ascii"))
                                    .filter(_ -> it.type().octets().equalsIgnoreCase("text")));
            case "disposition" ->
                    text(it ->
                            it.disposition()
                                    .map(given -> given.type().octets().toLowerCase(Locale.ROOT)));
            case "cid" ->
                    (_, part) ->
                            Ijson.text(
                                    part.fields()
                                            .id()
                                            .map(it ->
                                                    new WrittenField(name, it)
                                                            .bracketed().stream()
                                                                    .findFirst()
                                                                    .orElse(
                                                                            WrittenField.utf8(
                                                                                    it.octets()))));
            case "language" ->
                    (_, part) ->
                            Ijson.texts(
                                    part.fields().languages().stream()
                                            .map(RawText::octets)
                                            .toList());
            case "location" ->
                    text(it -> it.location().map(uri -> uri.octets().replaceAll("[ \\t]", "")));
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
}
