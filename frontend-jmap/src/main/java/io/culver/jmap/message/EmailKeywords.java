package io.culver.jmap.message;

import io.culver.jmap.core.Given;
import io.culver.model.Flag;
import io.culver.model.Flags;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts between keywords and the flags of IMAP. RFC 8621 §4.1.1 */
public final class EmailKeywords {
    private static final Map<String, Flag> SYSTEM =
            Map.of(
                    "$seen",
                    Flag.SEEN,
                    "$draft",
                    Flag.DRAFT,
                    "$flagged",
                    Flag.FLAGGED,
                    "$answered",
                    Flag.ANSWERED);

    private static final Pattern KEYWORD = Pattern.compile("[!-~&&[^(){\\]%*\"\\\\]]{1,255}");

    private EmailKeywords() {}

    /** A keyword of IMAP that is spelled like one of these four is left out. */
    static Stream<String> of(Flags flags) {
        return flags.stream()
                .map(it -> it.name().toLowerCase(Locale.ROOT))
                .filter(it -> !SYSTEM.containsKey(it))
                .map(it -> it.replace('\\', '$'));
    }

    /** One that is too long to be stored becomes \Deleted, which no email has either. */
    public static Flag parse(Given keyword) {
        if (!KEYWORD.matcher(keyword.text()).matches()) {
            throw keyword.invalid("a keyword");
        }
        String name = keyword.text().toLowerCase(Locale.ROOT);
        return name.length() > Flag.MAX_LENGTH
                ? Flag.DELETED
                : SYSTEM.getOrDefault(name, Flag.of(name));
    }

    /** A keyword that an email is to get. */
    public static Flag storable(Given keyword) {
        Flag flag = parse(keyword);
        if (flag.equals(Flag.DELETED)) {
            throw keyword.invalid("a keyword of at most " + Flag.MAX_LENGTH + " characters");
        }
        return flag;
    }
}
