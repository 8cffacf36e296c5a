package io.culver.node.frame.api;

import io.culver.model.DomainName;
import io.culver.model.EmailId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The types of arguments and results that are written as text, on the command line and in JSON. */
public final class TextForms {
    /** An EMAILID as IMAP shows it, or only its number. RFC 8474 §5.1 */
    private static final Pattern EMAIL_ID = Pattern.compile("M?([1-9][0-9]{0,17})");

    /** Generated clients also write an offset as {@code +0100}. RFC 3339 §5.6 */
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
                    .parseLenient()
                    .appendOffset("+HH", "Z")
                    .toFormatter(Locale.ROOT)
                    .withResolverStyle(ResolverStyle.STRICT);

    private static final Map<Class<?>, Function<String, ?>> PARSERS =
            Map.ofEntries(
                    Map.entry(AccountOrSession.class, AccountOrSession::new),
                    Map.entry(DomainName.class, DomainName::new),
                    Map.entry(Duration.class, TextForms::duration),
                    Map.entry(EmailId.class, TextForms::emailId),
                    Map.entry(GroupName.class, GroupName::parse),
                    Map.entry(Instant.class, TextForms::time),
                    Map.entry(LoginName.class, LoginName::new),
                    Map.entry(MailboxName.class, MailboxName::new),
                    Map.entry(Network.class, Network::parse),
                    Map.entry(ScriptName.class, ScriptName::new),
                    Map.entry(ScriptText.class, ScriptText::new),
                    Map.entry(Secret.class, Secret::of),
                    Map.entry(String.class, text -> text));

    /** RFC 3339 §5.6 allows offsets beyond Java's 18 hours. */
    private static final Pattern FAR_OFFSET =
            Pattern.compile("(.*)([+-])(1[89]|2[0-3]):([0-5][0-9])");

    private TextForms() {}

    public static boolean has(Class<?> type) {
        return type.isEnum() || TextValue.class.isAssignableFrom(type) || PARSERS.containsKey(type);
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
        if (TextValue.class.isAssignableFrom(type)) {
            return Field.newRecord(type, List.of(List.of(text)));
        }
        for (Object constant : type.getEnumConstants()) {
            if (format(constant).equals(text)) {
                return constant;
            }
        }
        throw new IllegalArgumentException("unknown value: " + text);
    }

    /** The text from which {@link #parse} makes an equal value. */
    public static String format(Object value) {
        return switch (value) {
            case EmailId id -> "M" + id.value();
            case Secret secret -> new String(secret.reveal(), StandardCharsets.UTF_8);
            case TextValue text -> text.value();
            case GroupName group -> group.identifier().value(); // the name may begin with $, too
            case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT);
            default -> value.toString();
        };
    }

    /** In whole milliseconds, as all stored times. */
    private static Instant time(String text) {
        Matcher far = FAR_OFFSET.matcher(text);
        if (far.matches()) {
            return time(far.group(1) + "Z").minus(Duration.parse(far.replaceFirst("$2PT$3H$4M")));
        }
        try {
            return Instant.ofEpochMilli(TIME.parse(text, Instant::from).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException("not a time: " + text, e);
        }
    }

    private static Duration duration(String text) {
        try {
            return Duration.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("not a duration, such as P14D or PT12H: " + text, e);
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
