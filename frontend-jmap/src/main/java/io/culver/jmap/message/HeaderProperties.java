package io.culver.jmap.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.RequestRooms;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The properties that come from the header of a message or a part. RFC 8621 §4.1.3 */
final class HeaderProperties {
    private static final Pattern NAME = Pattern.compile("header:([!-9;-~]+)(?::as(\\w+))?(:all)?");
    private static final String ADDRESSES = "(resent-)?(from|sender|reply-to|to|cc|bcc)";

    /** Each form is for its own fields, and for those that RFC 5322 and RFC 2369 do not define. */
    private static final Map<String, Form> FORMS =
            Map.of(
                    "Raw",
                    new Form("received|return-path", WrittenField::raw),
                    "Text",
                    new Form("subject|comments|keywords", WrittenField::text),
                    "Addresses",
                    new Form(ADDRESSES, WrittenField::addresses),
                    "GroupedAddresses",
                    new Form(ADDRESSES, WrittenField::groups),
                    "MessageIds",
                    new Form(
                            "(resent-)?message-id|in-reply-to|references",
                            WrittenField::messageIds),
                    "Date",
                    new Form("(resent-)?date", WrittenField::date),
                    "URLs",
                    new Form("list-(help|(un)?subscribe|post|owner|archive)", WrittenField::urls));

    private record Form(Predicate<String> fields, Function<WrittenField, JsonNode> parser) {
        Form(String fields, Function<WrittenField, JsonNode> parser) {
            this(Pattern.compile(fields, Pattern.CASE_INSENSITIVE).asMatchPredicate(), parser);
        }
    }

    private HeaderProperties() {}

    /** Fails with {@code invalidArguments} for any other property. */
    static Function<List<WrittenField>, JsonNode> of(String property, RequestRooms.Room room) {
        if (property.equals("headers")) {
            return all ->
                    Ijson.array(
                            all.stream()
                                    .map(it ->
                                            room.take(
                                                    Ijson.object()
                                                            .put("name", it.name())
                                                            .<JsonNode>set("value", it.raw()))));
        }
        Matcher parts = NAME.matcher(property);
        String formName = parts.matches() ? Objects.requireNonNullElse(parts.group(2), "Raw") : "";
        Form form = FORMS.get(formName);
        if (form == null) {
            throw MethodError.invalid("There is no property " + property);
        }
        String name = parts.group(1);
        if (!formName.equals("Raw")
                && !form.fields.test(name)
                && FORMS.values().stream().anyMatch(it -> it.fields.test(name))) {
            throw MethodError.invalid("The field " + name + " does not have the form " + formName);
        }
        Function<WrittenField, JsonNode> parser = form.parser.andThen(room::take);
        Predicate<WrittenField> isNamed = it -> it.name().equalsIgnoreCase(name);
        return parts.group(3) == null
                ? all ->
                        all.reversed().stream()
                                .filter(isNamed)
                                .findFirst()
                                .map(parser)
                                .orElse(NullNode.instance)
                : all -> Ijson.array(all.stream().filter(isNamed).map(parser));
    }
}
