package io.culver.node.frame.api;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes records as JSON objects. RFC 8259 */
public final class RecordWriter {
    /** Leaves out {@code false} and empty lists. */
    static final RecordWriter SHORT = new RecordWriter(false, (_, value) -> Optional.of(value));

    private static final JsonFactory JSON = new JsonFactory();

    private final boolean isComplete;
    private final BiFunction<Field, Object, Optional<Object>> shown;

    private RecordWriter(boolean isComplete, BiFunction<Field, Object, Optional<Object>> shown) {
        this.isComplete = isComplete;
        this.shown = shown;
    }

    /**
     * For results: leaves out only absent values.
     *
     * @param shown what to write instead of each value of a field; nothing to leave it out
     */
    public static RecordWriter ofResults(BiFunction<Field, Object, Optional<Object>> shown) {
        return new RecordWriter(true, shown);
    }

    public String write(Object record) {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, record);
        }
        return text.toString();
    }

    private void write(JsonGenerator json, Object value) {
        switch (value) {
            case String text -> json.writeString(text);
            case Boolean truth -> json.writeBoolean(truth);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case RawJson raw -> json.writeRawValue(raw.text());
            case Enum<?> constant -> json.writeString(TextForms.format(constant));
            case Object text when TextForms.has(text.getClass()) ->
                    json.writeString(TextForms.format(text));
            case Record record -> {
                json.writeStartObject();
                for (Field field : Field.allOf(record.getClass())) {
                    List<Object> values = new ArrayList<>(1);
                    for (Object it : field.values(record)) {
                        shown.apply(field, it).ifPresent(values::add);
                    }
                    writeField(json, field, values);
                }
                json.writeEndObject();
            }
            default -> throw RecordJson.unsupported(value.getClass());
        }
    }

    private void writeField(JsonGenerator json, Field field, List<Object> values) {
        if (values.isEmpty()
                && !(isComplete && (field.isList() || field.type() == boolean.class))) {
            return;
        }
        json.writeName(field.name());
        if (field.isList()) {
            json.writeStartArray();
            for (Object value : values) {
                write(json, value);
            }
            json.writeEndArray();
        } else {
            write(json, values.isEmpty() ? false : values.getFirst());
        }
    }
}
