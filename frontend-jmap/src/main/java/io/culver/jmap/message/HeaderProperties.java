package io.culver.jmap.message;

import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.RequestRooms;
import io.culver.mime.ListedFields;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** The properties that come from the header of a message or a part. RFC 8621 §4.1.3 */
final class HeaderProperties {
    private HeaderProperties() {}

    /** Fails with {@code invalidArguments} for any other property. */
    static Function<List<WrittenField>, JsonNode> of(String property, RequestRooms.Room room) {
        if (property.equals("headers")) {
            return all ->
                    Ijson.array(
                            all.stream()
                                    .map(it ->
                                            room.take(
                                                    Ijson.object()
                                                            .put("name", it.name())
                                                            .set("value", it.raw()))));
        }
        HeaderName name = HeaderName.parseToRead(property);
        Function<WrittenField, JsonNode> whole =
                it ->
                        room.take(
                                switch (name.form()) {
                                    case RAW -> it.raw();
                                    case TEXT -> it.text();
                                    case ADDRESSES -> it.addresses();
                                    case GROUPS -> it.groups();
                                    case IDS -> it.messageIds();
                                    case DATE -> it.date();
                                    case URLS -> it.urls();
                                });
        Function<WrittenField, JsonNode> parser =
                it -> whole.apply(room.isTight() ? it.cutIfHostile() : it);
        Predicate<WrittenField> isNamed = it -> it.name().equalsIgnoreCase(name.field());
        return !name.isAll()
                ? all ->
                        all.reversed().stream()
                                .filter(isNamed)
                                .findFirst()
                                .map(parser)
                                .orElse(NullNode.instance)
                : all -> Ijson.array(all.stream().filter(isNamed).map(parser));
    }

    /** Whether a valid property of an email or a part needs more than the {@link ListedFields}. */
    static boolean needsWholeHeader(String property) {
        return property.equals("headers")
                || (property.startsWith("header:")
                        && !ListedFields.includes(HeaderName.parseToRead(property).field()));
    }
}
