package io.culver.model;

import java.util.Arrays;

/**
 * What a mailbox node depends on, and another mailbox node may still reach. The texts identify the
 * failure between processes, also those of earlier versions.
 */
public enum Neighbour {
    STORE("The store does not answer"),
    BUCKET("Old mail cannot be read now"),
    LDAP("The LDAP directory is unavailable");

    private final String text;

    Neighbour(String text) {
        this.text = text;
    }

    /** The refusal if this neighbour does not answer. */
    public MailException failure() {
        return new MailException(MailError.UNAVAILABLE, text);
    }

    /** Whether this is the text of a {@link #failure}. */
    public static boolean isFailure(String text) {
        return Arrays.stream(values()).anyMatch(it -> it.text.equals(text));
    }
}
