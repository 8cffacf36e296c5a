package io.culver.jmap.message;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.mime.Attachments;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectIds;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The requested properties of emails. RFC 8621 §4.1, §4.2 */
public final class EmailProperties {
    public static final String ARGUMENTS =
            "bodyProperties fetchTextBodyValues fetchHTMLBodyValues fetchAllBodyValues maxBodyValueBytes";

    private static final String OF_MESSAGE =
            "messageId inReplyTo references sender from to cc bcc"
                    + " replyTo subject sentAt hasAttachment preview bodyValues textBody htmlBody attachments";

    private final RequestRooms.Room room;
    private final PartProperties parts;
    private final BodyValues values;
    private final Map<String, Function<ReadEmail, JsonNode>> wanted = new LinkedHashMap<>();

    /** Fails with {@code invalidArguments}. */
    public EmailProperties(Given arguments, boolean isStored, RequestRooms.Room room) {
        this.room = room;
        parts = new PartProperties(arguments, room);
        values =
                new BodyValues(
                        arguments.has("fetchTextBodyValues"),
                        arguments.has("fetchHTMLBodyValues"),
                        arguments.has("fetchAllBodyValues"),
                        arguments.find("maxBodyValueBytes").map(Given::unsigned).orElse(0L),
                        room);
        Stream.concat(
                        Stream.of("id").filter(_ -> isStored),
                        arguments
                                .names(
                                        "properties",
                                        (isStored
                                                        ? "blobId threadId mailboxIds keywords size receivedAt "
                                                        : "")
                                                + OF_MESSAGE)
                                .stream())
                .forEach(it -> wanted.put(it, property(it)));
    }

    /** Whether they need header fields that old mail has only in a bucket. */
    public boolean needsWholeHeader() {
        return parts.needsWholeHeader()
                || wanted.keySet().stream().anyMatch(HeaderProperties::needsWholeHeader);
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
            case "id" -> stored(it -> StringNode.valueOf(ObjectIds.of(it.id())));
            case "blobId" -> it -> StringNode.valueOf(it.blobId());
            case "threadId" -> stored(it -> StringNode.valueOf(ObjectIds.of(it.thread())));
            case "mailboxIds" -> stored(it -> set(it.mailboxes().stream().map(ObjectIds::of)));
            case "keywords" -> stored(it -> set(EmailKeywords.of(it.keywords())));
            case "size" -> it -> LongNode.valueOf(it.messageSize());
            case "receivedAt" ->
                    stored(it ->
                            StringNode.valueOf(Instant.ofEpochSecond(it.received()).toString()));
            case "preview" -> it -> Ijson.text(Optional.of(it.preview()));
            case "hasAttachment" -> it -> BooleanNode.valueOf(Attachments.areIn(it.structure()));
            case "bodyStructure" -> it -> parts.of(it, it.structure());
            case "textBody" -> it -> parts.of(it, it.lists().text());
            case "htmlBody" -> it -> parts.of(it, it.lists().html());
            case "attachments" -> it -> parts.of(it, it.lists().attachments());
            case "bodyValues" -> values::of;
            default -> field(HeaderName.spelledOut(name));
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

    private static Function<ReadEmail, JsonNode> stored(Function<EmailRow, JsonNode> value) {
        return it -> it.row().map(value).orElse(NullNode.instance);
    }
}
