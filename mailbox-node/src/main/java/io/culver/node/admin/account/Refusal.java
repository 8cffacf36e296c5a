package io.culver.node.admin.account;

import io.culver.model.MailError;
import java.util.regex.Pattern;

/**
 * A line of a file that is refused.
 *
 * @param name of its account, as far as it can be read
 */
public record Refusal(long line, String name, MailError error, String reason) {
    /** Text of the file must not control a terminal, nor begin a line of the report. */
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

    public Refusal {
        name = safe(name);
        reason = safe(reason);
    }

    private static String safe(String text) {
        String start = text.substring(0, Math.min(text.length(), AccountFileLimits.TEXT_LENGTH));
        return UNSAFE.matcher(start).replaceAll("?");
    }

    String text() {
        return "refused: line " + line + ": " + name + ": " + reason;
    }
}
