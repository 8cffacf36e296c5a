package io.culver.lmtp.session;

import io.culver.lmtp.protocol.MailAddress;
import io.culver.lmtp.store.Recipient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The sender and the accepted recipients of a message. */
final class Envelope {
    /** An accepted recipient. */
    record Accepted(MailAddress address, Recipient recipient) {
        /** The same for all spellings of an address, which get one copy together. */
        String key() {
            return recipient.account() + " " + address.name().toLowerCase(Locale.ROOT);
        }
    }

    private final MailAddress sender;
    private final boolean isBinary;
    private final boolean isUtf8;
    private final List<Accepted> recipients = new ArrayList<>();

    private final RecipientLookups lookups;

    /**
     * @param isBinary whether the message is binary, so that only BDAT can send it
     * @param isUtf8 whether the client has declared SMTPUTF8
     */
    Envelope(MailAddress sender, boolean isBinary, boolean isUtf8, RecipientLookups lookups) {
        this.lookups = lookups;
        this.sender = sender;
        this.isBinary = isBinary;
        this.isUtf8 = isUtf8;
    }

    MailAddress sender() {
        return sender;
    }

    boolean isBinary() {
        return isBinary;
    }

    boolean isUtf8() {
        return isUtf8;
    }

    List<Accepted> recipients() {
        return recipients;
    }

    RecipientLookups lookups() {
        return lookups;
    }
}
