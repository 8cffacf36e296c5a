package io.culver.mailbox.operation.api;

import io.culver.model.EmailId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Network;
import io.culver.model.sieve.ScriptText;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of arguments and results that are written as text, on the command line and in JSON. */
public final class TextForms {
    /** An EMAILID as IMAP shows it, or only its number. RFC 8474 §5.1 */
    private static final Pattern EMAIL_ID = Pattern.compile("M?([1-9][0-9]{0,17})");

    private static final Map<Class<?>, Function<String, ?>> PARSERS =
            Map.ofEntries(
                    Map.entry(AccountOrSession.class, AccountOrSession::new),
                    Map.entry(EmailId.class, TextForms::emailId),
                    Map.entry(GroupName.class, GroupName::parse),
                    Map.entry(Instant.class, TextForms::time),
                    Map.entry(LoginName.class, LoginName::new),
                    Map.entry(MailboxName.class, MailboxName::new),
                    Map.entry(Network.class, Network::parse),
                    Map.entry(ScriptText.class, ScriptText::new),
                    Map.entry(String.class, text -> text));

    private TextForms() {}

    public static boolean has(Class<?> type) {
        return type.isEnum() || PARSERS.containsKey(type);
    }

    /**
     * Makes a value of a type that {@link #has} a text form.
     *
     * @throws IllegalArgumentException if the text is no value of this type
     */
    public static Object parse(Class<?> type, String text) {
        Function<String, ?> parser = PARSERS.get(type);
        if (parser != null) {
            return parser.apply(text);
        }
        for (Object constant : type.getEnumConstants()) {
            if (format(constant).equals(text)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("unknown value: " + text);
    }

    /** The text from which {@link #parse} makes an equal value. */
    static String format(Object value) {
        return switch (value) {
            case EmailId id -> "M" + id.value();
            case GroupName group -> group.identifier().value(); // the name may begin with $, too
            case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT);
            default -> value.toString();
        };
    }

    /** In whole milliseconds, as all stored times. */
    private static Instant time(String text) {
        try {
            return Instant.ofEpochMilli(Instant.parse(text).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException("not a time: " + text, e);
        }
    }

    private static EmailId emailId(String text) {
        Matcher id = EMAIL_ID.matcher(text);
        if (!id.matches()) {
            throw new IllegalArgumentException(
                    "not an EMAILID: "
                            + text
                            + " (give one as FETCH EMAILID shows it, such as M17)");
        }
        return new EmailId(Long.parseLong(id.group(1)));
    }
}
