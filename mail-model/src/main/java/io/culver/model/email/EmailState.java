package io.culver.model.email;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names what one user sees of an account after one entry of its log. RFC 8620 §5.1
 *
 * @param seq for a guest, the last change in a mailbox that they may read
 * @param check of the entry's hash, as a restored store uses numbers again; for a guest, of the
 *     mailboxes that they see
 */
public record EmailState(ModSeq seq, int check) {
    private static final Pattern FORM = Pattern.compile("(0|[1-9][0-9]{0,17})-([0-9a-f]{8})");

    /** Fails as {@link #unknown}. */
    public static EmailState parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw unknown();
        }
        return new EmailState(
                new ModSeq(Long.parseLong(parts.group(1))),
                HexFormat.fromHexDigits(parts.group(2)));
    }

    /** A refusal with {@code CANNOT}. */
    public static MailException unknown() {
        return new MailException(
                MailError.CANNOT, "The state is unknown, too old, or from before a restore");
    }

    @Override
    public String toString() {
        return seq.value() + "-" + HexFormat.of().toHexDigits(check);
    }
}
