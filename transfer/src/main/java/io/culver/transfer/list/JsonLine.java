package io.culver.transfer.list;

import io.culver.transfer.InvalidInputException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** A JSON object in one line, without objects in it. RFC 8259 */
final class JsonLine {
    private static final JsonFactory JSON = new JsonFactory();

    private JsonLine() {}

    /**
     * The values by their names, numbers as they are written. Null values are left out.
     *
     * @param list name of a value that may be an array, whose elements are returned with spaces
     *     between them
     * @throws InvalidInputException if the line is not such an object
     */
    static Map<String, String> parse(String line, String list) {
        Map<String, String> values = new LinkedHashMap<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
            require(json.nextToken() == JsonToken.START_OBJECT);
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value == JsonToken.START_ARRAY && name.equals(list)) {
                    values.put(name, elements(json));
                    continue;
                }
                require(value.isScalarValue());
                if (value != JsonToken.VALUE_NULL) {
                    values.put(name, json.getString());
                }
            }
            require(json.nextToken() == null);
        } catch (JacksonException e) {
            throw new InvalidInputException("invalid JSON: " + e.getOriginalMessage(), e);
        }
        return values;
    }

    private static String elements(JsonParser json) {
        var elements = new StringJoiner(" ");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            require(json.currentToken() == JsonToken.VALUE_STRING);
            elements.add(json.getString());
        }
        return elements.toString();
    }

    private static void require(boolean isFlat) {
        if (!isFlat) {
            throw new InvalidInputException("not a JSON object of strings and numbers");
        }
    }
}
