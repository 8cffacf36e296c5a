package io.culver.jmap.core;

import io.culver.model.email.SetError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/** Collects all that is wrong with one object. RFC 8620 §5.3 */
public final class WrongProperties {
    private final SequencedMap<String, String> reasons = new LinkedHashMap<>();

    public void add(String property, String reason) {
        if (reasons.size() < JmapLimits.PROPERTIES) {
            reasons.putIfAbsent(property, reason);
        }
    }

    /** Notes the property if the step fails with {@code invalidArguments}. */
    public void check(String property, Runnable step) {
        try {
            step.run();
        } catch (MethodError error) {
            if (!error.isInvalid()) {
                throw error;
            }
            add(property, String.valueOf(error.getMessage()));
        }
    }

    /** Absent if the property is null or wrong. */
    public <T> Optional<T> find(Given object, String property, Function<Given, T> reader) {
        return object.find(property).flatMap(it -> read(it, reader));
    }

    /** Absent if the value is wrong. */
    public <T> Optional<T> read(Given value, Function<Given, T> reader) {
        List<T> result = new ArrayList<>(1);
        check(value.name(), () -> result.add(reader.apply(value)));
        return result.stream().findAny();
    }

    /** Notes other properties than these, which are separated by spaces. */
    public WrongProperties allow(Given object, String names) {
        List<String> known = List.of(names.split(" ", -1));
        object.properties()
                .filter(it -> !known.contains(it.name()))
                .forEach(it -> add(it.name(), it.name() + " is unknown, or cannot be set"));
        return this;
    }

    /** Fails with {@code invalidProperties} if anything was noted. */
    public void refuse() {
        if (!reasons.isEmpty()) {
            throw new SetError(
                    "invalidProperties",
                    reasons.sequencedValues().getFirst(),
                    List.copyOf(reasons.keySet()),
                    0);
        }
    }
}
