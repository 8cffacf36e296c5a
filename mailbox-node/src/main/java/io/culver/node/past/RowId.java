package io.culver.node.past;

import io.culver.model.AccountId;
import io.culver.node.api.TextValue;
import io.culver.node.api.WrongUsage;
import io.culver.node.past.timeline.RowRange;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a row of a timeline, or all that an operation has brought back. It has the id of the
 * account whose log has the row.
 */
public record RowId(String value) implements TextValue {
    public static final String FORM =
            "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})_([0-9]{1,18})-([0-9]{1,18})([a-z][0-9]{0,19})?";

    static final String TEXT = "The id of a row of the timeline, or the value of undo in a result.";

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
        return range().part().isEmpty() || range().part().startsWith("e");
    }

    AccountId account() {
        return new AccountId(UUID.fromString(parts(value).group(1)));
    }

    RowRange range() {
        Matcher it = parts(value);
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
