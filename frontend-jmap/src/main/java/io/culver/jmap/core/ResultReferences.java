package io.culver.jmap.core;

import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces references by the results of earlier calls. RFC 8620 §3.7 */
record ResultReferences(ArrayNode responses) {
    ObjectNode resolve(JsonNode arguments, RequestRooms.Room room) {
        ObjectNode resolved = Ijson.object();
        arguments
                .properties()
                .forEach(it -> {
                    String name = it.getKey();
                    if (!name.startsWith("#")) {
                        resolved.set(name, it.getValue());
                    } else if (arguments.has(name.substring(1))) {
                        throw MethodError.invalid(name + " is also given without #");
                    } else {
                        resolved.set(name.substring(1), room.take(value(it.getValue(), room)));
                    }
                });
        return resolved;
    }

    private JsonNode value(JsonNode reference, RequestRooms.Room room) {
        JsonNode response =
                responses
                        .valueStream()
                        .filter(it -> it.path(2).equals(reference.path("resultOf")))
                        .findFirst()
                        .filter(it -> it.path(0).equals(reference.path("name")))
                        .orElseThrow(() -> failure("No earlier response has this id and name"));
        String path = reference.path("path").asString("");
        if (!reference.path("path").isString()
                || !(path.isEmpty() || path.startsWith("/"))
                || path.chars().filter(it -> it == '/').count() > JmapLimits.DEPTH) {
            throw failure("The path is no JSON Pointer");
        }
        return follow(response.path(1), JsonPointer.compile(path), room);
    }

    /** Each step counts, as a long walk can have an empty result. */
    private static JsonNode follow(JsonNode value, JsonPointer path, RequestRooms.Room room) {
        room.take(Long.BYTES);
        if (value.isMissingNode()) {
            throw failure("The response has nothing at this path");
        }
        if (path.matches()) {
            return value;
        }
        if (value.isArray() && path.getMatchingProperty().equals("*")) {
            return Ijson.array(
                    value.valueStream()
                            .map(it -> follow(it, path.tail(), room))
                            .flatMap(it -> it.isArray() ? it.valueStream() : Stream.of(it)));
        }
        return follow(
                value.isArray()
                        ? value.path(path.getMatchingIndex())
                        : value.path(path.getMatchingProperty()),
                path.tail(),
                room);
    }

    private static MethodError failure(String description) {
        return new MethodError("invalidResultReference", description);
    }
}
