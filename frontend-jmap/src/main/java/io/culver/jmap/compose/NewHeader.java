package io.culver.jmap.compose;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.message.HeaderName;
import io.culver.model.PortableAddresses;
import io.culver.model.sieve.MailLines;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The header of a new message or part. No value can add a field or end the header. Fails with
 * {@code invalidArguments}. RFC 8621 §4.1.2
 */
final class NewHeader {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM uuuu HH:mm:ss Z", Locale.US);
    private static final Pattern NO_FOLD =
            Pattern.compile("\\x00|(?<!\\r)\\n|\\r(?!\\n[ \\t]++[^\\r])");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]+");

    /** The lines of all fields with one name, by that name in lower case. */
    private final Map<String, String> fields = new LinkedHashMap<>();

    void add(HeaderName name, Given value) {
        // An empty list of addresses or ids would be a malformed field.
        put(
                name.field(),
                (name.isAll() ? value.list() : List.of(value))
                        .stream()
                                .map(it -> {
                                    String lines = portableLines(name, it);
                                    return it.json().isArray() && it.json().isEmpty() ? "" : lines;
                                })
                                .collect(Collectors.joining()));
    }

    void add(String name, String value) {
        put(name, name + ": " + value + "\r\n");
    }

    void addDate(OffsetDateTime time) {
        add("Date", DATE.format(time));
    }

    void addAll(NewHeader other) {
        other.fields.forEach(this::put);
    }

    private void put(String name, String lines) {
        if (lines.lines()
                .anyMatch(
                        it -> it.getBytes(StandardCharsets.UTF_8).length > MailLines.OCTETS_MAX)) {
            throw MethodError.invalid(
                    name + " would have a line of more than " + MailLines.OCTETS_MAX + " octets");
        }
        if (!lines.isEmpty() && fields.putIfAbsent(name.toLowerCase(Locale.ROOT), lines) != null) {
            throw MethodError.invalid("Two properties stand for the field " + name);
        }
    }

    /** By its name in lower case, like {@link #take}. */
    boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Removes a field, and returns its value. */
    Optional<String> take(String name) {
        return Optional.ofNullable(fields.remove(name))
                .map(it -> it.substring(name.length() + 1).replace("\r\n", "").strip());
    }

    byte[] octets() {
        return (String.join("", fields.values()) + "\r\n").getBytes(StandardCharsets.UTF_8);
    }

    private static String portableLines(HeaderName name, Given value) {
        String lines = lines(name, value);
        return name.form() == HeaderName.Form.RAW ? lines : PortableAddresses.inField(lines);
    }

    private static String lines(HeaderName name, Given it) {
        String field = name.field();
        return switch (name.form()) {
            case RAW -> {
                if (NO_FOLD.matcher(it.text()).find()) {
                    throw it.invalid("without NUL, and without a line break that is no fold");
                }
                yield field + ":" + it.text() + "\r\n";
            }
            case TEXT ->
                    MailLines.folded(
                            field,
                            isPlain(oneLine(it))
                                    ? oneLine(it)
                                    : MailLines.encoded(field, oneLine(it)));
            case ADDRESSES -> MailLines.folded(field, addresses(field, it));
            case GROUPS ->
                    MailLines.folded(
                            field,
                            joined(
                                    it,
                                    ", ",
                                    group -> {
                                        group.allow("name addresses");
                                        String members = addresses(field, group.get("addresses"));
                                        return group.find("name")
                                                .map(title ->
                                                        phrase(field, title)
                                                                + " : "
                                                                + members
                                                                + ";")
                                                .orElse(members);
                                    }));
            case IDS -> MailLines.folded(field, joined(it, " ", NewHeader::bracketed));
            case URLS -> MailLines.folded(field, joined(it, ", ", NewHeader::bracketed));
            case DATE -> {
                try {
                    yield MailLines.folded(field, DATE.format(OffsetDateTime.parse(it.text())));
                } catch (DateTimeParseException _) {
                    throw it.invalid("a time such as 2026-01-31T09:00:00+01:00");
                }
            }
        };
    }

    static String joined(Given list, String separator, Function<Given, String> each) {
        return list.list().stream()
                .map(each)
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(separator));
    }

    static String oneLine(Given text) {
        return CONTROL.matcher(text.text()).replaceAll(" ");
    }

    /** Whether a reader gets the same text back if it is written as it is. */
    private static boolean isPlain(String text) {
        return text.length() < MailLines.OCTETS_MAX / 4
                && text.chars().allMatch(it -> it < 0x7F)
                && !text.contains("=?")
                && text.equals(text.strip());
    }

    private static String phrase(String field, Given name) {
        String text = oneLine(name).strip();
        return !isPlain(text)
                ? MailLines.encoded(field, text)
                : text.matches("[\\w-]++(?: [\\w-]++)*+")
                        ? text
                        : '"' + text.replaceAll("[\"\\\\]", "\\\\$0") + '"';
    }

    /** A draft may have an address that is not finished. */
    private static String addresses(String field, Given list) {
        return joined(
                list,
                ", ",
                it -> {
                    it.allow("name email");
                    String address =
                            "<" + matching(it.get("email"), "[^\\p{Cc}<>]*+", "an address") + ">";
                    return it.find("name")
                            .filter(name -> !name.text().isBlank())
                            .map(name -> phrase(field, name) + " " + address)
                            .orElse(address);
                });
    }

    static String bracketed(Given it) {
        return "<" + matching(it, "[^\\p{Cc} <>]++", "without spaces and angle brackets") + ">";
    }

    static String matching(Given it, String pattern, String expected) {
        if (!it.text().matches(pattern)) {
            throw it.invalid(expected);
        }
        return it.text();
    }
}
