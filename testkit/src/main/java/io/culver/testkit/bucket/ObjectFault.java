package io.culver.testkit.bucket;

/** What {@link FakeObjects} can do wrong. */
public enum ObjectFault {
    /** Responds with 503. */
    AWAY,
    /** Refuses the credentials. */
    WRONG_KEY,
    READ_ONLY,
    /** Has room for small objects only. */
    FULL,
    /** Acknowledges a PUT or DELETE, and does nothing. */
    FORGETS,
    /** Carries out a PUT or DELETE, and reports a failure. */
    LOSES_RESPONSES,
    /** Reports that a PUT or DELETE has failed, and carries it out later. */
    DELAYS,
    /** Carries out a PUT or DELETE, and again later. */
    REPEATS,
    /** Loses an object that it has not had for long. */
    LOSES_YOUNG,
    /** Responds with 404 for an object that exists. */
    HIDES,
    /** Returns only the beginning of a range, as if the object ended there. */
    TRUNCATES,
    /** Returns the octets of another object. */
    EXCHANGES,
    /** Lists lack an object, or have one that was deleted. */
    STALE_LISTS,
    /** Its clock is a day ahead. */
    WRONG_CLOCK,
    /** Reports a rule that will delete the object. */
    EXPIRES
}
