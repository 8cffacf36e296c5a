package io.culver.jmap.core;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A value that a client has sent, or has left out. Reading it as the wrong type fails with {@code
 * invalidArguments}. RFC 8620 §3.9
 *
 * @param name for errors
 */
public record Given(String name, JsonNode json) {
    /** RFC 8620 §1.3 */
    private static final long INT_MAX = (1L << 53) - 1;

    private static final Pattern ID = Pattern.compile("#?[A-Za-z0-9_-]{1,255}");

    public MethodError invalid(String expected) {
        return MethodError.invalid(name + " must be " + expected);
    }

    private JsonNode as(boolean isRight, String expected) {
        if (!isRight) {
            throw invalid(expected);
        }
        return json;
    }

    public Given get(String property) {
        return new Given(property, as(json.isObject(), "an object").path(property));
    }

    /** Absent if it is left out or null. RFC 8620 §3.5 */
    public Optional<Given> find(String property) {
        return Optional.of(get(property))
                .filter(it -> !it.json.isMissingNode() && !it.json.isNull());
    }

    public Stream<Given> properties() {
        return as(json.isObject(), "an object")
                .propertyStream()
                .map(it -> new Given(it.getKey(), it.getValue()));
    }

    /** Refuses other properties than these, which are separated by spaces. */
    public void allow(String names) {
        List<String> known = List.of(names.split(" ", -1));
        properties()
                .filter(it -> !known.contains(it.name))
                .findAny()
                .ifPresent(it -> {
                    throw MethodError.invalid(it.name + " is unknown here; known are: " + names);
                });
    }

    public List<Given> list() {
        return as(json.isArray(), "an array")
                .valueStream()
                .map(it -> new Given("each of " + name, it))
                .toList();
    }

    public String text() {
        return as(json.isString(), "a string").stringValue();
    }

    /** RFC 8620 §1.2 */
    public String id() {
        return as(json.isString() && ID.matcher(json.stringValue()).matches(), "an id")
                .stringValue();
    }

    public boolean bool() {
        return as(json.isBoolean(), "true or false").booleanValue();
    }

    /** A property whose default is false. */
    public boolean has(String property) {
        return find(property).map(Given::bool).orElse(false);
    }

    public long integer() {
        return as(
                        json.canConvertToExactIntegral()
                                && Math.abs(json.doubleValue()) <= (double) INT_MAX,
                        "a whole number")
                .longValue();
    }

    public long unsigned() {
        return as(integer() >= 0, "0 or more").longValue();
    }

    /** RFC 8620 §1.4 */
    public Instant utcDate() {
        String expected = "a time such as 2026-01-31T09:00:00Z";
        try {
            return Instant.parse(
                    as(text().matches("\\d{4}-[-0-9]+T[:.0-9]+Z"), expected).stringValue());
        } catch (DateTimeParseException _) {
            throw invalid(expected);
        }
    }

    /** The names of properties, each once. */
    public List<String> names(String property, String defaults) {
        List<String> names =
                find(property)
                        .map(it -> it.list().stream().map(Given::text).distinct().toList())
                        .orElseGet(() -> List.of(defaults.split(" ", -1)));
        if (names.size() > JmapLimits.PROPERTIES) {
            throw get(property).invalid("at most " + JmapLimits.PROPERTIES + " names");
        }
        return names;
    }
}
