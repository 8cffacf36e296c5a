package io.culver.testkit.proof;

/** {@code .ci/run} takes the first of these each time, and one of the other four. */
public enum ProofGroup {
    /** A cluster, and an upgrade from the last release. */
    ALWAYS,

    /** Processes, disks and receivers fail under load. */
    STORMS,

    /** Earlier versions run beside this one. */
    VERSIONS,

    /** Cassandra, its backups, and nodes that find each other. */
    CASSANDRA,

    /** Other programs use Culver, and accounts are large. */
    CLIENTS
}
