package io.culver.mime;

import io.culver.model.BodyFields.Parameter;
import io.culver.model.RawText;
import java.util.List;

/**
 * The value of a field like Content-Type or Content-Disposition, without defaults for what it
 * lacks. RFC 2045 §5.1, RFC 2183 §2
 *
 * @param subtype empty if no slash follows the type
 */
public record MimeValue(String type, String subtype, List<Parameter> parameters) {
    public MimeValue {
        parameters = List.copyOf(parameters);
    }

    /** Parses a value. Never fails. */
    public static MimeValue parse(RawText value) {
        var in = new FieldCursor(value.octets());
        in.space();
        String type = in.token();
        in.space();
        boolean hasSlash = in.take('/');
        in.space();
        String subtype = hasSlash ? in.token() : "";
        return new MimeValue(type, subtype, MimeParameters.read(in, new ParseBudget()));
    }

    /** The decoded values of the parameters with this name, ignoring case. RFC 2231 §4 */
    public List<String> parameter(String name) {
        String withCharset = name + "*";
        return parameters.stream()
                .filter(it -> isNamed(it, name) || isNamed(it, withCharset))
                .map(it -> EncodedWords.decode(it.value()))
                .toList();
    }

    private static boolean isNamed(Parameter parameter, String name) {
        return parameter.name().octets().equalsIgnoreCase(name);
    }
}
