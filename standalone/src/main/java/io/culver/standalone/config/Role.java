package io.culver.standalone.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** {@code culver.role}: which part of Culver a process runs. */
public enum Role {
    ALL("all"),
    FRONTEND_IMAP("frontend-imap"),
    FRONTEND_HTTP("frontend-http"),
    LMTP("lmtp"),
    MAILBOX("mailbox"),
    SEARCH("search");

    private final String text;

    Role(String text) {
        this.text = text;
    }

    public static Role parse(String text) {
        return Arrays.stream(values())
                .filter(role -> role.text.equals(text.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() ->
                        new ConfigurationException(
                                "culver.role is " + text + ": give one of " + all()));
    }

    private static String all() {
        return Arrays.stream(values()).map(Role::toString).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return text;
    }
}
