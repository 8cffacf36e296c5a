package io.culver.model.email;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.ThreadId;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts ids to {@code objectid}: a letter for the kind, then the id. Hence ids of different
 * kinds differ, and none looks like a number. RFC 8474 §8.1
 */
public final class ObjectIds {

    /**
     * Email ids are numbers assigned in ascending order; 18 digits are more than any account needs.
     */
    private static final Pattern EMAIL = Pattern.compile("M([1-9][0-9]{0,17})");

    private static final Pattern THREAD = Pattern.compile("T([0-9a-f]{16})");

    private ObjectIds() {}

    /** It survives a rename. */
    public static String of(AccountId account) {
        return "A" + account.toString().replace("-", "");
    }

    public static String of(MailboxId mailbox) {
        return "F" + mailbox.value();
    }

    public static String of(EmailId email) {
        return "M" + email.value();
    }

    public static String of(ThreadId thread) {
        return "T" + HexFormat.of().toHexDigits(thread.value());
    }

    /** Empty if no message can have this id. */
    public static Optional<EmailId> email(String objectId) {
        Matcher matcher = EMAIL.matcher(objectId);
        return matcher.matches()
                ? Optional.of(new EmailId(Long.parseLong(matcher.group(1))))
                : Optional.empty();
    }

    /** Empty if no thread can have this id. */
    public static Optional<ThreadId> thread(String objectId) {
        Matcher matcher = THREAD.matcher(objectId);
        return matcher.matches()
                ? Optional.of(new ThreadId(HexFormat.fromHexDigitsToLong(matcher.group(1))))
                : Optional.empty();
    }

    /** Empty if no mailbox can have this id. */
    public static Optional<MailboxId> mailbox(String objectId) {
        return objectId.startsWith("F")
                ? email("M" + objectId.substring(1)).map(it -> new MailboxId(it.value()))
                : Optional.empty();
    }
}
