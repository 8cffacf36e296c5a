package io.culver.simulation.mail;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** A change that a client requests, in terms of IMAP. */
public sealed interface Intent {
    /**
     * A message with unique content.
     *
     * @param original the email id that a restored message had; empty for new mail
     */
    record Mail(String canary, Set<String> flags, OptionalLong original) {
        Mail(String canary, Set<String> flags) {
            this(canary, flags, OptionalLong.empty());
        }

        String text() {
            return "Subject: "
                    + canary
                    + "\r\n\r\n"
                    + canary.repeat(1 + canary.length() % 7)
                    + "\r\n";
        }
    }

    record Append(String mailbox, List<Mail> messages) implements Intent {}

    /** How STORE changes flags. */
    enum How {
        REPLACE(""),
        ADD("+"),
        REMOVE("-");

        final String sign;

        How(String sign) {
            this.sign = sign;
        }
    }

    record Store(
            long mailbox, List<Long> uids, How how, Set<String> flags, OptionalLong unchangedSince)
            implements Intent {}

    record Expunge(long mailbox, List<Long> uids) implements Intent {}

    record Copy(long mailbox, List<Long> uids, String target, boolean isMove) implements Intent {}

    record Create(String name) implements Intent {}

    record Delete(String name) implements Intent {}

    record Rename(String from, String to) implements Intent {}

    /** Sets the comment of a mailbox. RFC 5464 §4.3 */
    record Annotate(String name, String comment) implements Intent {}

    record Subscribe(String name, boolean isSubscribed) implements Intent {}
}
