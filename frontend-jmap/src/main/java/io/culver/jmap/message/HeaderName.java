package io.culver.jmap.message;

import io.culver.jmap.core.MethodError;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A property that stands for a header field in one of its forms. RFC 8621 §4.1.2, §4.1.3 */
public record HeaderName(String field, Form form, boolean isAll) {
    private static final Pattern PROPERTY =
            Pattern.compile("header:([!-9;-~]+)(?::as(\\w+))?(:all)?");
    private static final String ADDRESS_FIELDS = "(resent-)?(from|sender|reply-to|to|cc|bcc)";

    /** Each form is for its own fields, and for those that RFC 5322 and RFC 2369 do not define. */
    public enum Form {
        RAW("Raw", "received|return-path"),
        TEXT("Text", "subject|comments|keywords"),
        ADDRESSES("Addresses", ADDRESS_FIELDS),
        GROUPS("GroupedAddresses", ADDRESS_FIELDS),
        IDS("MessageIds", "(resent-)?message-id|in-reply-to|references"),
        DATE("Date", "(resent-)?date"),
        URLS("URLs", "list-(help|(un)?subscribe|post|owner|archive)");
        private final String written;
        private final Pattern fields;

        Form(String written, String fields) {
            this.written = written;
            this.fields = Pattern.compile(fields, Pattern.CASE_INSENSITIVE);
        }

        private boolean isFor(String field) {
            return fields.matcher(field).matches();
        }
    }

    /** Fails with {@code invalidArguments} for any other property. */
    public static HeaderName parse(String property) {
        HeaderName name = inAnyForm(property);
        // Deviates from RFC 8621 §4.1.2.2: programs write Return-Path as text.
        return name.form == Form.TEXT && Form.RAW.isFor(name.field) ? name : name.requireOwnForm();
    }

    /** As {@link #parse}, for a field that is only read. */
    static HeaderName parseToRead(String property) {
        HeaderName name = inAnyForm(property);
        // Deviates from RFC 8621 §4.1.2.2: Twake Mail reads the fields of lists as text.
        return name.form == Form.TEXT && Form.URLS.isFor(name.field) ? name : parse(property);
    }

    private static HeaderName inAnyForm(String property) {
        Matcher parts = PROPERTY.matcher(property);
        String written = parts.matches() ? Objects.requireNonNullElse(parts.group(2), "Raw") : "";
        Form form =
                Stream.of(Form.values())
                        .filter(it -> it.written.equals(written))
                        .findAny()
                        .orElseThrow(() -> MethodError.invalid("There is no property " + property));
        return new HeaderName(parts.group(1), form, parts.group(3) != null);
    }

    private HeaderName requireOwnForm() {
        if (form != Form.RAW
                && !form.isFor(field)
                && Stream.of(Form.values()).anyMatch(it -> it.isFor(field))) {
            throw MethodError.invalid(
                    "The field " + field + " does not have the form " + form.written);
        }
        return this;
    }

    /** What a short property of an email stands for. Others stay as they are. */
    public static String spelledOut(String property) {
        return switch (property) {
            case "messageId" -> "header:Message-ID:asMessageIds";
            case "inReplyTo" -> "header:In-Reply-To:asMessageIds";
            case "references" -> "header:References:asMessageIds";
            case "sender", "from", "to", "cc", "bcc" ->
                    "header:"
                            + Character.toUpperCase(property.charAt(0))
                            + property.substring(1)
                            + ":asAddresses";
            case "replyTo" -> "header:Reply-To:asAddresses";
            case "subject" -> "header:Subject:asText";
            case "sentAt" -> "header:Date:asDate";
            default -> property;
        };
    }
}
