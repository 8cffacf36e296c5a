package io.culver.lmtp.session;

import io.culver.lmtp.protocol.MailAddress;
import io.culver.lmtp.store.Recipient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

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

    /**
     * The nodes at which a look-up has failed. Later recipients of these are refused without one.
     */
    private final Set<String> failedNodes = new HashSet<>();

    /**
     * @param isBinary whether the message is binary, so that only BDAT can send it
     * @param isUtf8 whether the client has declared SMTPUTF8
     */
    Envelope(MailAddress sender, boolean isBinary, boolean isUtf8) {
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

    boolean hasFailedAt(String node) {
        return failedNodes.contains(node);
    }

    void failedAt(String node) {
        failedNodes.add(node);
    }
}
