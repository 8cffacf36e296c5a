package io.culver.imap.extension.quota;

import io.culver.imap.protocol.Session;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModifiedUtf7;
import io.culver.model.NameForm;

/**
 * Translates the names of quota roots. That of the user's own account is empty; that of another one
 * is the level above its mailboxes. RFC 9208 §3.1
 */
final class QuotaRoots {
    private QuotaRoots() {}

    /** Encodes it as a mailbox name, unless names are shown as they are stored. */
    static String toShown(String stored, Session session) {
        if (stored.isEmpty() || session.names().showsStoredNames()) {
            return stored;
        }
        String shown = session.names().toShown(new MailboxName(stored));
        return session.isUtf8() ? shown : ModifiedUtf7.encode(shown);
    }

    /** Fails with NO_SUCH_ACCOUNT if no root can have this name. */
    static String toStored(String shown, Session session) {
        NameForm form = session.names();
        if (shown.isEmpty() || form.showsStoredNames()) {
            return shown;
        }
        try {
            MailboxName name =
                    form.toStored(
                            session.isUtf8() ? shown : ModifiedUtf7.decode(shown).orElse(shown));
            return (form.hasOtherChildren(name) ? name.parent().orElse(name) : name).value();
        } catch (IllegalArgumentException impossible) {
            throw new MailException(MailError.NO_SUCH_ACCOUNT, "No such quota root");
        }
    }
}
