package io.culver.faults.gray;

/** What the users of a gray storm do, each on a new connection. */
enum Work {
    POLL,
    DELIVERY,
    JMAP,
    POP3,
    SEARCH,
    /** A delivery, until a client in IDLE has heard of it. */
    IDLE,
    /** A download of mail that is only in the buckets. */
    OLD_MAIL,
    LDAP_LOGIN,
    /** A delivery that a filter sends on through the relay. */
    REDIRECT
}
