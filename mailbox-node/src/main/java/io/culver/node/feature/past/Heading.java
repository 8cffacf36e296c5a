package io.culver.node.feature.past;

import io.culver.mime.EncodedWords;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.PrivateText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sender and the subject of a message, decoded and shortened. */
record Heading(Optional<PrivateText> from, Optional<PrivateText> subject) {
    static final Heading NONE = new Heading(Optional.empty(), Optional.empty());

    /** Characters of each: senders of mail choose their length. */
    private static final int LENGTH = 300;

    /** What would move the cursor of a terminal, or change the direction of the line. */
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** Reads nothing unless the caller of the operation may see senders and subjects. */
    static Map<EmailId, Heading> of(
            List<EmailId> emails,
            AccountId account,
            Operation<?, ?> operation,
            Call<PastTopic> on) {
        Map<EmailId, Heading> all = new HashMap<>();
        if (!emails.isEmpty() && on.topic().access().readsMail(operation, on.caller())) {
            on.topic()
                    .past()
                    .envelopes(account)
                    .read(emails, (email, envelope) -> all.put(email, of(envelope)));
        }
        return all;
    }

    /** Fails with {@code PERMISSION_DENIED} unless the caller may see senders and subjects. */
    static void requireSearchable(Operation<?, ?> operation, Call<PastTopic> on) {
        if (!on.topic().access().readsMail(operation, on.caller())) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "searching senders and subjects needs the user's consent");
        }
    }

    static Heading of(Envelope envelope) {
        return new Heading(
                envelope.from().stream()
                        .findFirst()
                        .map(EncodedWords::readable)
                        .map(Heading::shortened),
                envelope.subject().map(EncodedWords::decode).map(Heading::shortened));
    }

    private static PrivateText shortened(String text) {
        boolean isLong = text.codePointCount(0, text.length()) > LENGTH;
        return new PrivateText(
                isLong ? text.substring(0, text.offsetByCodePoints(0, LENGTH)) + "…" : text);
    }

    /** Whether sender or subject contain the text, whatever its case. */
    boolean contains(String text) {
        String wanted = text.toLowerCase(Locale.ROOT);
        return Stream.concat(from.stream(), subject.stream())
                .anyMatch(it -> it.value().toLowerCase(Locale.ROOT).contains(wanted));
    }

    /** For the end of a line: {@code " Ada <ada@example.org>: Hello"}. */
    static String text(Optional<PrivateText> from, Optional<PrivateText> subject) {
        String text =
                from.map(it -> " " + it + ":").orElse("") + subject.map(it -> " " + it).orElse("");
        return CONTROLS.matcher(text).replaceAll("?");
    }
}
