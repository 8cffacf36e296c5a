package io.culver.node.admin.sieve;

import io.culver.sieve.syntax.Call;
import io.culver.sieve.syntax.Parser;
import io.culver.sieve.syntax.SieveException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An automatic reply, and its script. RFC 5230
 *
 * @param subject empty for that of the message, behind {@code Auto:}
 * @param html empty for none
 * @param from in whole seconds, like {@code until}
 * @param addresses of the user, besides the one to which a message is delivered
 */
record AbsenceNote(
        boolean isOn,
        String subject,
        String text,
        String html,
        Optional<Instant> from,
        Optional<Instant> until,
        List<String> addresses) {
    static final AbsenceNote NONE =
            new AbsenceNote(false, "", "", "", Optional.empty(), Optional.empty(), List.of());

    private static final String PART =
            "--note\nContent-Type: text/%s; charset=utf-8\nContent-Transfer-Encoding: base64\n\n";

    /** Stored scripts are recognized by this text, so it must stay as it is. */
    String script() {
        List<String> tests = new ArrayList<>(List.of(String.valueOf(isOn)));
        from.ifPresent(time -> tests.add(now("ge", time)));
        until.ifPresent(time -> tests.add(now("lt", time)));
        var vacation = new StringBuilder("vacation");
        if (!subject.isEmpty()) {
            vacation.append(" :subject ").append(SieveText.quoted(subject));
        }
        if (!addresses.isEmpty()) {
            vacation.append(
                    addresses.stream()
                            .map(SieveText::quoted)
                            .collect(Collectors.joining(", ", " :addresses [", "]")));
        }
        if (!html.isEmpty()) {
            vacation.append(" :mime");
        }
        return SieveText.withCrlf(
                """
                # The absence note of Culver's console, which cannot read it after other changes.
                require ["date", "relational", "vacation"];
                if allof (%s) {
                    %s %s;
                }
                """
                        .formatted(
                                String.join(",\n        ", tests),
                                vacation,
                                SieveText.quoted(html.isEmpty() ? text : entity())));
    }

    /** RFC 5230 §4.4 */
    private String entity() {
        return "Content-Type: multipart/alternative; boundary=note\n\n"
                + part("plain", text)
                + part("html", html)
                + "--note--\n";
    }

    private static String part(String subtype, String text) {
        return text.isEmpty()
                ? ""
                : PART.formatted(subtype)
                        + Base64.getMimeEncoder()
                                .encodeToString(
                                        SieveText.withCrlf(text).getBytes(StandardCharsets.UTF_8))
                        + "\n";
    }

    private static String body(String subtype, Call vacation) {
        String reason = SieveText.withLf(SieveText.last(vacation));
        if (!SieveText.has("mime", vacation)) {
            return subtype.equals("plain") ? reason : "";
        }
        Matcher part = Pattern.compile(PART.formatted(subtype) + "([^-]*)").matcher(reason);
        return part.find()
                ? SieveText.withLf(
                        new String(
                                Base64.getMimeDecoder().decode(part.group(1)),
                                StandardCharsets.UTF_8))
                : "";
    }

    /** Times in UTC sort as their texts do. RFC 5260 §5 */
    private static String now(String relation, Instant time) {
        return "currentdate :zone \"+0000\" :value \"%s\" \"iso8601\" \"%s\""
                .formatted(relation, time);
    }

    /** Empty unless {@link #script} has written exactly this script. */
    static Optional<AbsenceNote> read(String script) {
        try {
            List<Call> calls = SieveText.all(Parser.parse(script)).toList();
            return calls.stream()
                    .filter(it -> it.name().equals("vacation"))
                    .findFirst()
                    .map(vacation ->
                            new AbsenceNote(
                                    calls.stream().anyMatch(it -> it.name().equals("true")),
                                    String.join("", SieveText.behind("subject", vacation)),
                                    body("plain", vacation),
                                    body("html", vacation),
                                    time("ge", calls),
                                    time("lt", calls),
                                    SieveText.behind("addresses", vacation)))
                    .filter(it -> it.script().equals(SieveText.withCrlf(script)));
        } catch (SieveException | DateTimeParseException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> time(String relation, List<Call> calls) {
        return calls.stream()
                .filter(it -> SieveText.behind("value", it).contains(relation))
                .findFirst()
                .map(it -> Instant.parse(SieveText.last(it)));
    }
}
