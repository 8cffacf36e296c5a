package io.culver.node.frame.api;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.json.JsonFactory;

/**
 * Arguments and results as JSON objects. RFC 8259
 *
 * <p>Versions can add fields that are not required. Of arguments, {@code false}, empty lists and
 * absent values are not written, so an earlier server refuses a new one only if it is used. An
 * earlier client skips the fields of a result that it does not know.
 */
public final class RecordJson {
    private static final JsonFactory JSON = new JsonFactory();

    /** Errors quote what was sent, and must fit into the headers of a response. */
    private static final int ERROR_LENGTH = 300;

    private final JsonParser json;
    private final boolean skipsUnknown;

    private RecordJson(JsonParser json, boolean skipsUnknown) {
        this.json = json;
        this.skipsUnknown = skipsUnknown;
    }

    /** Writes an operation, or what is stored. */
    public static String write(Object record) {
        return RecordWriter.SHORT.write(record);
    }

    /** Fails with {@code INVALID}, and names the field. */
    public static Operation<?, ?> readArguments(OperationType type, String text) {
        return read(type.record(), text, "arguments", false);
    }

    /** Fails with {@code INVALID}, and names the field. */
    public static <R extends Record> R readResult(Class<R> type, String text) {
        return read(type, text, "result", true);
    }

    private static <T> T read(Class<T> type, String text, String name, boolean skipsUnknown) {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            json.nextToken();
            T record = new RecordJson(json, skipsUnknown).object(type, name);
            if (json.nextToken() != null) {
                throw invalid(name, "must be a single object");
            }
            return record;
        } catch (JacksonException malformed) {
            TokenStreamLocation at = malformed.getLocation();
            String place =
                    at == null
                            ? ""
                            : " (line %s, column %s)".formatted(at.getLineNr(), at.getColumnNr());
            throw invalid(
                    name,
                    "not JSON: "
                            + malformed
                                    .getOriginalMessage()
                                    .replaceFirst(" \\((start marker|for \\w+ starting).*", "")
                            + place);
        }
    }

    private <T> T object(Class<T> type, String path) {
        expect(json.hasToken(JsonToken.START_OBJECT), path, "must be an object");
        List<Field> fields = Field.allOf(type);
        Map<String, List<Object>> given = new HashMap<>();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            json.nextToken();
            field(fields, name, path + "." + name, given);
        }
        for (Field field : fields) {
            List<Object> values = given.computeIfAbsent(field.name(), _ -> List.of());
            expect(!values.isEmpty() || !field.isRequired(), path + "." + field.name(), "missing");
        }
        try {
            return Field.newRecord(type, fields.stream().map(it -> given.get(it.name())).toList());
        } catch (IllegalArgumentException wrong) {
            throw invalid(path, String.valueOf(wrong.getMessage()));
        }
    }

    private void field(
            List<Field> known, String name, String path, Map<String, List<Object>> given) {
        for (Field field : known) {
            if (field.name().equals(name)) {
                expect(given.put(name, values(field, path)) == null, path, "given twice");
                return;
            }
        }
        if (!skipsUnknown) {
            throw invalid(
                    path,
                    "unknown; the running Culver takes "
                            + (known.isEmpty()
                                    ? "no arguments"
                                    : known.stream()
                                            .map(Field::name)
                                            .collect(Collectors.joining(", "))));
        }
        json.skipChildren();
    }

    private List<Object> values(Field field, String path) {
        if (json.hasToken(JsonToken.VALUE_NULL)) {
            return List.of();
        }
        if (!field.isList()) {
            return List.of(value(field.type(), path));
        }
        expect(json.hasToken(JsonToken.START_ARRAY), path, "must be an array");
        List<Object> values = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            values.add(value(field.type(), path + "[" + values.size() + "]"));
        }
        return List.copyOf(values);
    }

    private Object value(Class<?> type, String path) {
        if (TextForms.has(type)) {
            return text(type, path);
        }
        if (type == boolean.class || type == Boolean.class) {
            expect(json.currentToken().isBoolean(), path, "must be true or false");
            return json.getBooleanValue();
        }
        if (type == int.class || type == Integer.class) {
            return number(false, path);
        }
        if (type == long.class || type == Long.class) {
            return number(true, path);
        }
        if (type == RawJson.class) {
            expect(json.hasToken(JsonToken.START_OBJECT), path, "must be an object");
            var text = new StringWriter();
            try (JsonGenerator copy = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
                copy.copyCurrentStructure(json);
            }
            return new RawJson(text.toString());
        }
        if (type.isRecord()) {
            return object(type, path);
        }
        throw unsupported(type);
    }

    private Object text(Class<?> type, String path) {
        boolean isNumber =
                json.hasToken(JsonToken.VALUE_NUMBER_INT)
                        && TextValue.OrNumber.class.isAssignableFrom(type);
        expect(isNumber || json.hasToken(JsonToken.VALUE_STRING), path, "must be a string");
        try {
            return TextForms.parse(type, json.getString());
        } catch (IllegalArgumentException wrong) {
            throw invalid(path, String.valueOf(wrong.getMessage()));
        }
    }

    private Object number(boolean isLong, String path) {
        expect(json.hasToken(JsonToken.VALUE_NUMBER_INT), path, "must be a whole number");
        try {
            if (isLong) {
                return json.getLongValue();
            }
            return json.getIntValue();
        } catch (InputCoercionException _) {
            throw invalid(path, "out of range");
        }
    }

    private static void expect(boolean isMet, String path, String otherwise) {
        if (!isMet) {
            throw invalid(path, otherwise);
        }
    }

    private static MailException invalid(String path, String problem) {
        String text = path + ": " + problem;
        boolean isLong = text.length() > ERROR_LENGTH;
        return new MailException(
                MailError.INVALID, isLong ? text.substring(0, ERROR_LENGTH) + "..." : text);
    }

    static IllegalStateException unsupported(Class<?> type) {
        return new IllegalStateException(type + " needs a line in TextForms");
    }
}
