package io.culver.testkit.proof;

/**
 * Proofs that run together. {@code .ci/run} takes the first group each time. The others take turns,
 * and {@code .ci/groups} says which changes choose them. A house rule keeps each within its budget.
 */
public enum ProofGroup {
    /** A cluster, and an upgrade from the last release. */
    ALWAYS,
    /** One process, its disk and its buckets fail under load; mutants. */
    STORMS,
    /** Nodes of Culver and Cassandra fail, join and leave under load. */
    RING,
    /** Processes are killed while they index or run tasks; damaged and full disks. */
    CRASHES,
    /** Processes are killed while they deliver mail or teach the spam filter. */
    DELIVERY,
    /** A standby follows, is upgraded, and takes over. */
    STANDBY,
    /** Two sites on Cassandra switch and fail. */
    SITES,
    /** Storms during upgrades from the older releases. */
    UPGRADES,
    /** Storms on clusters in which half of the processes run an older release. */
    HALFWAY,
    /** The transcripts, with a new front end at mailbox nodes of 0.3 and 0.4. */
    VERSIONS,
    /** The same with mailbox nodes of 0.1 and 0.2. */
    OLDVERSIONS,
    /** The transcripts, with front ends of 0.3 and 0.4 at a new mailbox node. */
    FRONTENDS,
    /** The same with front ends of 0.1 and 0.2. */
    OLDFRONTENDS,
    /** Logins and senders in a cluster of two versions. */
    MIXED,
    /** Sessions in a cluster of two versions. */
    SESSIONS,
    /** What an earlier version would misread is refused. */
    OLDEST,
    /** Commands and buckets of two versions. */
    COMMANDS,
    /** The store on Cassandra, also with nodes that are replaced or cut off. */
    CASSANDRA,
    /** Nodes find each other, share work, and send events. */
    NODES,
    /** Backups of Cassandra. */
    BACKUPS,
    /** Backups of earlier versions. */
    OLDBACKUPS,
    /** Whole accounts move and are erased; backups under load. */
    MOVES,
    /** The API, also for hostile callers. */
    HTTP,
    /** The console in a browser. */
    CONSOLE,
    /** JMAP with other programs and on Cassandra; a stolen front end. */
    JMAP,
    /** Mail programs use Culver. */
    CLIENTS,
    /** Long histories, their ids, and streams of their events. */
    PAST,
    /** Large messages, and many accounts. */
    LARGE,
    /** Proxies, MTAs, webmail and the machine around Culver. */
    NEIGHBOURS,

    /** Legal holds in simulations, on Cassandra, and with large exports. */
    HOLDS
}
