package io.culver.jmap.core;

import io.culver.model.email.SetError;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The changes of one object, by their paths. RFC 8620 §5.3 */
public record PatchObject(Map<List<String>, Given> values) {
    /** Fails with {@code invalidPatch}. */
    public static PatchObject of(Given patch) {
        if (!patch.json().isObject()) {
            throw invalid("A patch must be an object");
        }
        Map<List<String>, Given> values = new LinkedHashMap<>();
        patch.properties()
                .forEach(it ->
                        values.put(
                                Stream.of(it.name().split("/", JmapLimits.DEPTH))
                                        .map(level -> level.replace("~1", "/").replace("~0", "~"))
                                        .toList(),
                                it));
        for (List<String> path : values.keySet()) {
            for (int end = 1; end < path.size(); end++) {
                if (values.containsKey(path.subList(0, end))) {
                    throw invalid("One path is the beginning of another");
                }
            }
        }
        return new PatchObject(values);
    }

    public static SetError invalid(String reason) {
        return new SetError("invalidPatch", reason);
    }

    /** The properties that the patch would change, with their new values. */
    public ObjectNode differences(ObjectNode before) {
        ObjectNode after = before.deepCopy();
        values.forEach((path, value) -> {
            JsonNode parent = after;
            for (String level : path.subList(0, path.size() - 1)) {
                parent = parent.path(level);
            }
            if (!(parent instanceof ObjectNode object)) {
                throw invalid(value.name() + " is not inside an object");
            }
            if (value.json().isNull() && path.size() > 1) {
                object.remove(path.getLast());
            } else {
                object.set(path.getLast(), value.json());
            }
        });
        return differing(after, before);
    }

    /** The properties of an object that another one lacks, or has with other values. */
    public static ObjectNode differing(ObjectNode object, JsonNode other) {
        ObjectNode rest = Ijson.object();
        Comparator<JsonNode> byValue =
                (a, b) ->
                        a.isNumber() && b.isNumber()
                                ? a.decimalValue().compareTo(b.decimalValue())
                                : a.equals(b) ? 0 : 1;
        object.forEachEntry((name, value) -> {
            if (!value.equals(byValue, other.path(name))) {
                rest.set(name, value);
            }
        });
        return rest;
    }
}
