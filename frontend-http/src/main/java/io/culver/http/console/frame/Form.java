package io.culver.http.console.frame;

import io.culver.http.web.Request;
import io.culver.model.Secret;
import io.culver.node.frame.api.TextForms;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The fields of a request: its query, and what a form has sent. A wrong value ends the page. */
public record Form(Map<String, List<String>> fields, ZoneId zone) {
    /** Room for an absence note, each of whose octets may be sent as three. */
    static final int MAX_OCTETS = 128 * 1024;

    private static final int MAX_YEAR = 9999;

    static Form of(Request request, ZoneId zone) {
        Map<String, List<String>> fields = new HashMap<>(request.query());
        if (request.method().equals("POST")
                && request.header("content-type")
                        .filter(it -> it.startsWith("application/x-www-form-urlencoded"))
                        .isPresent()) {
            fields.putAll(
                    Request.fields(new String(request.octets(MAX_OCTETS), StandardCharsets.UTF_8)));
        }
        return new Form(fields, zone);
    }

    /** As it was entered; empty if it is absent. */
    public String entered(String name) {
        return fields.getOrDefault(name, List.of()).stream().findFirst().orElse("");
    }

    public boolean has(String name) {
        return !entered(name).isEmpty();
    }

    /**
     * Whether a field differs from what the form showed, which the template {@code was} sends
     * along. A field that nobody has touched must not replace what is stored: that may be newer, or
     * more exact.
     */
    public boolean isChanged(String name) {
        String shown = "was-" + name;
        return fields.containsKey(shown)
                ? !entered(shown).equals(entered(name))
                : fields.containsKey(name);
    }

    /** The text of a field that {@link #isChanged}, which may be empty. */
    public Optional<String> changed(String name) {
        return Optional.of(entered(name)).filter(_ -> isChanged(name));
    }

    public Optional<String> text(String name) {
        return Optional.of(entered(name).strip()).filter(it -> !it.isEmpty());
    }

    public Optional<Secret> secret(String name) {
        return Optional.of(entered(name)).filter(it -> !it.isEmpty()).map(Secret::of);
    }

    /** The fields of the template {@code proof}: the user's password, and behind it their code. */
    public Optional<Secret> proof() {
        return secret("present")
                .map(_ -> Secret.of(entered("present") + entered("present-code").replace(" ", "")));
    }

    /** A value of one of the {@link TextForms}, with any spaces around it. */
    public <T> Optional<T> optional(String name, Class<T> type) {
        return Optional.of(entered(name))
                .filter(it -> !it.isEmpty())
                .map(it -> checked(name, it, text -> type.cast(TextForms.parse(type, text))));
    }

    /** The values of a field that is repeated. */
    public <T> List<T> all(String name, Class<T> type) {
        return fields.getOrDefault(name, List.of()).stream()
                .distinct()
                .map(it -> checked(name, it, text -> type.cast(TextForms.parse(type, text))))
                .toList();
    }

    public <T> T required(String name, Class<T> type) {
        return optional(name, type).orElseThrow(() -> missing(name));
    }

    /** What a person has typed, without spaces around it. */
    public <T> Optional<T> typed(String name, Function<String, T> parser) {
        return text(name).map(it -> checked(name, it, parser));
    }

    public <T> T requiredTyped(String name, Function<String, T> parser) {
        return typed(name, parser).orElseThrow(() -> missing(name));
    }

    /** A whole number that is not negative. */
    public Optional<Long> number(String name) {
        return typed(
                name,
                text -> {
                    if (!text.matches("[0-9]{1,18}")) {
                        throw Failure.in(name, "error.number").refusal();
                    }
                    return Long.parseLong(text);
                });
    }

    public Optional<LocalDate> date(String name) {
        return typed(
                name, text -> inRange(name, LocalDate.parse(text).atStartOfDay()).toLocalDate());
    }

    /** The value of an input {@code datetime-local}, or a time of a link. */
    public Optional<Instant> time(String name) {
        return typed(
                name,
                text ->
                        text.endsWith("Z")
                                ? (Instant) TextForms.parse(Instant.class, text)
                                : inRange(name, LocalDateTime.parse(text))
                                        .atZone(zone)
                                        .toInstant());
    }

    private static LocalDateTime inRange(String name, LocalDateTime time) {
        if (time.getYear() < 1 || time.getYear() > MAX_YEAR) {
            throw Failure.in(name, "error.value").refusal();
        }
        return time;
    }

    public static Failure.Refusal missing(String name) {
        return Failure.in(name, "error.required").refusal();
    }

    private static <T> T checked(String name, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException wrong) {
            throw Failure.in(name, "error.value")
                    .withDetail(String.valueOf(wrong.getMessage()))
                    .refusal();
        }
    }
}
