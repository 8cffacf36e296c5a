package io.culver.imap.protocol;

import java.util.Locale;
import java.util.function.Consumer;

/**
 * A feature that a client can enable. RFC 9051 §6.3.1
 *
 * @param atom its name in responses
 * @param effect changes the form of responses about messages
 */
public record Enableable(String atom, Consumer<ResponseOptions> effect) implements Named {

    /** A feature without effect of its own: commands check whether it is enabled. */
    public Enableable(String atom) {
        this(atom, responseOptions -> {});
    }

    /** Switches a session from IMAP4rev1 to IMAP4rev2. RFC 9051 §A */
    public static final Enableable IMAP4REV2 = new Enableable("IMAP4rev2");

    /** Makes quoted strings and mailbox names of IMAP4rev1 UTF-8. RFC 6855 §3 */
    public static final Enableable UTF8_ACCEPT = new Enableable("UTF8=ACCEPT");

    /** Features that change the encoding of mailbox names depend on their form. */
    public boolean isOffered(Session session) {
        return session.names().offersUtf8() || !(equals(IMAP4REV2) || equals(UTF8_ACCEPT));
    }

    @Override
    public String name() {
        return atom.toUpperCase(Locale.ROOT);
    }
}
