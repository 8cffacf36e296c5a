package io.culver.perf.day;

/** What is timed. All but the last three can be part of a {@link Mix}. */
public enum Command {
    DELIVERY("LMTP delivery"),
    /** A short session of any account: connect, LOGIN, STATUS, LOGOUT. */
    LOGIN("LOGIN and STATUS"),
    SELECT("SELECT"),
    STATUS("STATUS"),
    NOOP("NOOP"),
    FETCH_PAGE("FETCH 50 envelopes"),
    FETCH_MESSAGE("FETCH a message"),
    STORE("STORE"),
    SEARCH("SEARCH TEXT"),
    SORT("SORT"),
    DOWNLOAD("FETCH 200 messages"),
    /** A mail program or phone connects, logs in and selects INBOX, with all its attempts. */
    CONNECT("Connect and SELECT"),
    /** A phone fetches the header of new mail. */
    FETCH_NEW("FETCH new mail"),
    /** From the planned start of a delivery until a phone reads EXISTS. */
    NOTICE("Delivery until notice");

    private final String label;

    Command(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** Whether it starts by the clock, and not in reaction to a server. */
    public boolean isPlanned() {
        return compareTo(CONNECT) < 0;
    }

    boolean needsProgram() {
        return isPlanned() && this != DELIVERY && this != LOGIN;
    }
}
