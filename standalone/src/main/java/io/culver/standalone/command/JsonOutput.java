package io.culver.standalone.command;

import io.culver.http.api.Json;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Prints JSON objects, each in a line of its own. RFC 8259 */
final class JsonOutput {

    private final PrintWriter out;

    JsonOutput(PrintWriter out) {
        this.out = out;
    }

    /**
     * Prints an object. Values other than {@code Long}, {@code Boolean}, {@code Map} and {@code
     * Collection} are printed as text. Empty texts and collections are left out.
     */
    void print(Map<String, ?> object) {
        out.print(Json.write(plain(object), false));
    }

    private static boolean isEmpty(Object value) {
        return value instanceof Collection<?> many ? many.isEmpty() : value.equals("");
    }

    private static Object plain(Object value) {
        return switch (value) {
            case Long _, Boolean _ -> value;
            case Map<?, ?> object -> {
                Map<Object, Object> fields = new LinkedHashMap<>(object);
                fields.values().removeIf(JsonOutput::isEmpty);
                fields.replaceAll((_, field) -> plain(field));
                yield fields;
            }
            case Collection<?> many -> many.stream().map(JsonOutput::plain).toList();
            default -> value.toString();
        };
    }
}
