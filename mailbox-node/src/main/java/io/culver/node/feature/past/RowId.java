package io.culver.node.feature.past;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.past.timeline.LossId;
import io.culver.node.feature.past.timeline.RowName;
import io.culver.node.feature.past.timeline.RowRange;
import io.culver.node.frame.api.TextValue;
import io.culver.node.frame.api.WrongUsage;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a row of a timeline, or all that an operation has brought back. It has the id of the
 * account whose log has the row. In the user's own account, {@code r} can stand for that, and the
 * id of a loss names its row, too.
 */
public record RowId(String value) implements TextValue {
    public static final String FORM =
            "(?:(?:([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})_|r)([0-9]{1,18})-([0-9]{1,18})([a-z][0-9]{0,19})?|"
                    + LossId.FORM
                    + ")";

    static final String TEXT =
            "The id of a row of the timeline or of a loss, or the value of undo in a result.";

    private static final Pattern PARTS = Pattern.compile(FORM);

    public RowId {
        var _ = parts(value);
    }

    private static Matcher parts(String text) {
        Matcher parts = PARTS.matcher(text);
        if (!parts.matches()) {
            throw new WrongUsage("not the id of a row of the timeline");
        }
        return parts;
    }

    public static RowId of(AccountId account, RowRange range) {
        return new RowId(account + "_" + range.first() + "-" + range.last() + range.part());
    }

    /** Whether it names mail that was brought back, so that its undo removes mail. */
    public boolean mayRemove() {
        return name().mayRemove();
    }

    /** Reads an argument that is a plain text. Fails with {@code INVALID}. */
    static RowId in(String field, String text) {
        if (!PARTS.matcher(text).matches()) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments."
                            + field
                            + ": give an id of account missing, such as 17-3e, or of timeline show");
        }
        return new RowId(text);
    }

    /** For a row of the user's own account. */
    String shortForm() {
        return value.replaceFirst(".*_", "r");
    }

    /** Absent for the user's own. */
    Optional<AccountId> account() {
        return Optional.ofNullable(parts(value).group(1))
                .map(it -> new AccountId(UUID.fromString(it)));
    }

    RowName name() {
        Matcher it = parts(value);
        if (it.group(2) == null) {
            return new LossId(value);
        }
        return new RowRange(
                Long.parseLong(it.group(2)),
                Long.parseLong(it.group(3)),
                Objects.requireNonNullElse(it.group(4), ""));
    }

    @Override
    public String toString() {
        return value;
    }
}
