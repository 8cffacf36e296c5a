package io.culver.faults.gray;

/** What can be wrong with a link, in both directions. */
enum Sickness {
    NONE,
    /** A round trip takes one second. */
    SLOW,
    /** A round trip takes two seconds. */
    LATE,
    /** Holds everything back for five of each fifteen seconds, as if a process were stopped. */
    PAUSING,
    /** Carries 2 KB a second. */
    TRICKLING,
    /**
     * Loses four of ten packets. TCP sends them again after 200 ms, then after twice as long each
     * time.
     */
    LOSSY,
    /** gRPC's connection answers, but its calls do not. Of other protocols, no response arrives. */
    HANGING,
    /** Drops everything. */
    SILENT,
    /** Ends each connection at once. */
    CUT
}
