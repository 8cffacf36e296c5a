package io.culver.jmap.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.model.email.ObjectIds;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The requested properties of emails. RFC 8621 §4.1, §4.2 */
public final class EmailProperties {
    public static final String ARGUMENTS =
            "bodyProperties fetchTextBodyValues fetchHTMLBodyValues fetchAllBodyValues maxBodyValueBytes";

    private static final String DEFAULTS =
            "blobId threadId mailboxIds keywords size receivedAt messageId inReplyTo references sender from to cc bcc"
                    + " replyTo subject sentAt hasAttachment preview bodyValues textBody htmlBody attachments";

    private final RequestRooms.Room room;
    private final PartProperties parts;
    private final BodyValues values;
    private final Map<String, Function<ReadEmail, JsonNode>> wanted = new LinkedHashMap<>();

    /** Fails with {@code invalidArguments}. */
    public EmailProperties(Given arguments, RequestRooms.Room room) {
        this.room = room;
        parts = new PartProperties(arguments, room);
        values =
                new BodyValues(
                        arguments.has("fetchTextBodyValues"),
                        arguments.has("fetchHTMLBodyValues"),
                        arguments.has("fetchAllBodyValues"),
                        arguments.find("maxBodyValueBytes").map(Given::unsigned).orElse(0L),
                        room);
        Stream.concat(Stream.of("id"), arguments.names("properties", DEFAULTS).stream())
                .forEach(it -> wanted.put(it, property(it)));
    }

    public ObjectNode of(ReadEmail email) {
        return room.keep(() -> {
            ObjectNode json = Ijson.object();
            wanted.forEach((name, value) -> json.set(name, value.apply(email)));
            return json;
        });
    }

    private Function<ReadEmail, JsonNode> property(String name) {
        return switch (name) {
            case "id" -> it -> TextNode.valueOf(ObjectIds.of(it.row().id()));
            case "blobId" -> it -> TextNode.valueOf(it.blobId());
            case "threadId" -> it -> TextNode.valueOf(ObjectIds.of(it.row().thread()));
            case "mailboxIds" -> it -> set(it.row().mailboxes().stream().map(ObjectIds::of));
            case "keywords" -> it -> set(EmailKeywords.of(it.row().keywords()));
            case "size" -> it -> LongNode.valueOf(it.row().size());
            case "receivedAt" ->
                    it -> TextNode.valueOf(Instant.ofEpochSecond(it.row().received()).toString());
            case "messageId" -> field("header:Message-ID:asMessageIds");
            case "inReplyTo" -> field("header:In-Reply-To:asMessageIds");
            case "references" -> field("header:References:asMessageIds");
            case "sender", "from", "to", "cc", "bcc" -> field("header:" + name + ":asAddresses");
            case "replyTo" -> field("header:Reply-To:asAddresses");
            case "subject" -> field("header:Subject:asText");
            case "sentAt" -> field("header:Date:asDate");
            case "preview" -> it -> Ijson.text(Optional.of(it.preview()));
            case "hasAttachment" -> it -> BooleanNode.valueOf(it.lists().hasAttachment());
            case "bodyStructure" -> it -> parts.of(it, it.structure());
            case "textBody" -> it -> parts.of(it, it.lists().text());
            case "htmlBody" -> it -> parts.of(it, it.lists().html());
            case "attachments" -> it -> parts.of(it, it.lists().attachments());
            case "bodyValues" -> values::of;
            default -> field(name);
        };
    }

    private Function<ReadEmail, JsonNode> field(String property) {
        return HeaderProperties.of(property, room).compose(it -> it.header(it.structure(), room));
    }

    private static JsonNode set(Stream<String> keys) {
        ObjectNode set = Ijson.object();
        keys.forEach(it -> set.put(it, true));
        return set;
    }
}
