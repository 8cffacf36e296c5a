package io.culver.proto.trust;

import java.util.Arrays;
import java.util.Optional;

/** What a process does for others, or needs from them. */
public enum ProcessRole {
    FRONTEND_IMAP("frontend-imap"),
    FRONTEND_HTTP("frontend-http"),
    LMTP("lmtp"),
    MAILBOX("mailbox"),
    SEARCH("search");

    private final String text;

    ProcessRole(String text) {
        this.text = text;
    }

    /** Empty if this version does not know the role. */
    static Optional<ProcessRole> parse(String text) {
        return Arrays.stream(values()).filter(role -> role.text.equals(text)).findFirst();
    }

    /** The role as {@code culver.role} and certificates name it. */
    @Override
    public String toString() {
        return text;
    }
}
