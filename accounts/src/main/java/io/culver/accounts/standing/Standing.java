package io.culver.accounts.standing;

/** Whether the user of an account may use it. If several apply, the last one counts. */
public enum Standing {
    GOOD,
    /** Its domain is suspended. */
    SUSPENDED,
    /** The LDAP directory no longer has its user. */
    LEFT,
    DISABLED,
    DELETED;

    /** Whether the user is gone. A suspension concerns a domain, and not its people. */
    public boolean hasEnded() {
        return this != GOOD && this != SUSPENDED;
    }
}
