package io.culver.http.api;

import io.culver.node.Operations;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.task.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The JSON schemas of arguments and results. Their names become classes of generated clients. */
final class Schemas {
    private final Map<String, Object> named = new TreeMap<>();

    Map<String, Object> all() {
        return named;
    }

    static String typeName(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return "boolean";
        }
        if (List.of(int.class, Integer.class, long.class, Long.class).contains(type)) {
            return "integer";
        }
        return TextForms.has(type) ? "string" : "object";
    }

    /** Defines a schema, and returns a reference to it. */
    Map<String, Object> define(String name, Map<String, Object> schema) {
        named.put(name, schema);
        return Json.object("$ref", "#/components/schemas/" + name);
    }

    Map<String, Object> ofRecord(String name, Class<?> record, boolean isResult) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        Optional<OperationType> operation =
                Operations.ALL.stream().filter(it -> it.record() == record).findAny();
        for (Field field : Field.allOf(record)) {
            Map<String, Object> schema =
                    operation
                            .map(it -> ofArgument(name, it, field))
                            .orElseGet(() -> ofField(name, field, isResult));
            operation
                    .filter(_ -> !schema.containsKey("$ref"))
                    .ifPresent(it -> schema.put("description", ApiText.of(field, it)));
            if (record == Task.class && field.name().equals("result")) {
                schema.put(
                        "description",
                        "It has the schema that x-task-results names for the task's operation.");
            }
            properties.put(field.name(), schema);
            if (isResult ? !field.isOptional() : field.isRequired()) {
                required.add(field.name());
            }
        }
        Map<String, Object> schema = Json.object("type", "object", "properties", properties);
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        if (!isResult) {
            schema.put("additionalProperties", false);
        }
        operation.flatMap(Combinations::refused).ifPresent(it -> schema.put("not", it));
        return define(name, schema);
    }

    Map<String, Object> ofArgument(String parent, OperationType operation, Field field) {
        Map<String, Object> one =
                ofValue(parent + OpenApi.capitalized(field.name()), field.type(), false);
        one.putAll(ValueRules.of(operation, field));
        return field.isList() ? Json.object("type", "array", "items", one) : one;
    }

    private Map<String, Object> ofField(String parent, Field field, boolean isResult) {
        Map<String, Object> one =
                ofValue(parent + OpenApi.capitalized(field.name()), field.type(), isResult);
        return field.isList() ? Json.object("type", "array", "items", one) : one;
    }

    private Map<String, Object> ofValue(String name, Class<?> type, boolean isResult) {
        String typeName = typeName(type);
        if (typeName.equals("object") && type != RawJson.class) {
            return ofRecord(name, type, isResult);
        }
        Map<String, Object> schema = Json.object("type", typeName);
        if (typeName.equals("integer")) {
            schema.put("format", type == int.class || type == Integer.class ? "int32" : "int64");
        } else if (type == Instant.class || type == Duration.class) {
            schema.put("format", type == Instant.class ? "date-time" : "duration");
        } else if (type == RawJson.class) {
            schema.put("additionalProperties", true);
        } else if (type.isEnum()) {
            // A generated client would refuse the values that later versions add to a result.
            schema.put(
                    isResult ? "x-extensible-enum" : "enum",
                    Stream.of(type.getEnumConstants()).map(TextForms::format).toList());
        }
        return schema;
    }
}
