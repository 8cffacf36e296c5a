package io.culver.model;

/** What a mailbox node depends on, and another mailbox node may still reach. */
public enum Neighbour implements Reason {
    STORE("The store does not answer"),
    BUCKET("Old mail cannot be read now"),
    LDAP("The LDAP directory is unavailable");

    private final String text;

    Neighbour(String text) {
        this.text = text;
    }

    /** The refusal if this neighbour does not answer. */
    public MailException failure() {
        return new MailException(MailError.UNAVAILABLE, this, text);
    }
}
