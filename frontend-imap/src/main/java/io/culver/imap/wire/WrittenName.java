package io.culver.imap.wire;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import java.util.Optional;

/**
 * The name of a mailbox, with the client's spelling, which may differ in its Unicode normalization,
 * or lack the prefix. RFC 9051 §5.1
 *
 * @param text the spelling, without a trailing hierarchy delimiter. RFC 9051 §6.3.4 allows one in
 *     CREATE; it has no meaning here
 * @param isAsShown whether responses have the same spelling
 */
public record WrittenName(String text, MailboxName name, boolean isAsShown) {

    /** Empty if the name is invalid. */
    static Optional<WrittenName> of(String written, NameForm form) {
        int last = written.length() - 1;
        boolean hasTrailingDelimiter = last > 0 && written.charAt(last) == form.separator();
        String text = hasTrailingDelimiter ? written.substring(0, last) : written;
        try {
            MailboxName name = form.toStored(text);
            return Optional.of(new WrittenName(text, name, text.equals(form.toShown(name))));
        } catch (IllegalArgumentException impossible) {
            return Optional.empty();
        }
    }

    /** The client's spelling, if it differs from the name. RFC 9051 §6.3.9.7 */
    public Optional<String> oldName() {
        return isAsShown ? Optional.empty() : Optional.of(text);
    }
}
