package io.culver.transfer.list;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.culver.transfer.InvalidInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;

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
        try (JsonParser json = JSON.createParser(line)) {
            require(json.nextToken() == JsonToken.START_OBJECT);
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value == JsonToken.START_ARRAY && name.equals(list)) {
                    values.put(name, elements(json));
                    continue;
                }
                require(value.isScalarValue());
                if (value != JsonToken.VALUE_NULL) {
                    values.put(name, json.getText());
                }
            }
            require(json.nextToken() == null);
        } catch (JsonProcessingException e) {
            throw new InvalidInputException("invalid JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return values;
    }

    private static String elements(JsonParser json) throws IOException {
        var elements = new StringJoiner(" ");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            require(json.currentToken() == JsonToken.VALUE_STRING);
            elements.add(json.getText());
        }
        return elements.toString();
    }

    private static void require(boolean isFlat) {
        if (!isFlat) {
            throw new InvalidInputException("not a JSON object of strings and numbers");
        }
    }
}
