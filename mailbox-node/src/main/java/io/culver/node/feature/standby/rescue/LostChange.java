package io.culver.node.feature.standby.rescue;

import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of the lost time, as a line for a POSIX shell. Users choose many of its words, so all
 * are quoted.
 *
 * @param isLast whether it changes a login name that other lines may use, or needs one that they
 *     set free
 * @param revocation repeats it, if it takes access away
 * @param kind absent for expunges, which {@link Rescued#renumbered} counts
 */
record LostChange(
        String line, boolean isLast, Optional<Runnable> revocation, Optional<LostKind> kind) {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9@_.,:/=+-]+");

    static LostChange command(String name, Object... operands) {
        return withOptions(name, List.of(), operands);
    }

    static LostChange withOptions(String name, List<String> options, Object... operands) {
        List<String> words = new ArrayList<>(options);
        if (Stream.of(operands).anyMatch(it -> it.toString().startsWith("-"))) {
            words.add("--");
        }
        Stream.of(operands).forEach(it -> words.add(it.toString()));
        return of(
                "culver "
                        + name
                        + " "
                        + words.stream().map(LostChange::quoted).collect(Collectors.joining(" ")));
    }

    /** For a change that no command repeats. */
    static LostChange comment(Object subject, String text) {
        return of("# " + (subject + ": " + text).replaceAll("\\p{Cntrl}", " "));
    }

    private static LostChange of(String line) {
        return new LostChange(line, false, Optional.empty(), Optional.empty());
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The options for those limits that the test selects. */
    static List<String> quotaOptions(
            Map<QuotaResource, QuotaSetting> settings, Predicate<QuotaResource> isWanted) {
        List<String> options = new ArrayList<>();
        for (QuotaResource resource : Stream.of(QuotaResource.values()).filter(isWanted).toList()) {
            String option =
                    switch (resource) {
                        case STORAGE -> "--storage=";
                        case MESSAGE -> "--messages=";
                        case MAILBOX -> "--mailboxes=";
                    };
            String value =
                    switch (settings.getOrDefault(resource, new QuotaSetting.Standard())) {
                        case QuotaSetting.AtMost(var amount) -> Long.toString(amount);
                        case QuotaSetting.Unlimited _ -> "unlimited";
                        case QuotaSetting.Standard _ -> "default";
                    };
            options.add(option + value);
        }
        return options;
    }

    /**
     * With a file of this text as its last word. It stays one line, in which a terminal hides
     * nothing.
     */
    LostChange reading(String text) {
        return readingOctets(text.getBytes(StandardCharsets.UTF_8));
    }

    LostChange readingOctets(byte[] octets) {
        var escaped = new StringBuilder();
        for (byte octet : octets) {
            escaped.append(
                    switch (octet) {
                        case '\\' -> "\\\\";
                        case '\r' -> "\\r";
                        case '\n' -> "\\n";
                        default ->
                                octet >= ' ' && octet <= '~'
                                        ? Character.toString(octet)
                                        : String.format(Locale.ROOT, "\\0%03o", octet & 0xff);
                    });
        }
        return of(
                "printf %b "
                        + quoted(escaped.toString())
                        + " >\"$file\" && "
                        + line
                        + " \"$file\"");
    }

    LostChange about(LostKind what) {
        return new LostChange(line, isLast, revocation, Optional.of(what));
    }

    LostChange last() {
        return new LostChange(line, true, revocation, kind);
    }

    LostChange repeatedBy(Runnable action) {
        return new LostChange(line, isLast, Optional.of(action), kind);
    }

    /** As a comment, for the operator to decide. */
    LostChange doubted(String reason) {
        return new LostChange(comment(reason, text()).line, isLast, Optional.empty(), kind);
    }

    /** Without the sign of a comment. */
    String text() {
        return line.startsWith("# ") ? line.substring(2) : line;
    }
}
