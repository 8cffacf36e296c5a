package io.culver.faults.nemesis;

import static io.culver.faults.nemesis.Requirement.BUCKETS;
import static io.culver.faults.nemesis.Requirement.CASSANDRA;
import static io.culver.faults.nemesis.Requirement.CASSANDRAS;
import static io.culver.faults.nemesis.Requirement.CASSANDRA_TRIPLE;
import static io.culver.faults.nemesis.Requirement.COMPILER;
import static io.culver.faults.nemesis.Requirement.EMBEDDED;
import static io.culver.faults.nemesis.Requirement.FIREWALL;
import static io.culver.faults.nemesis.Requirement.LOOP_DEVICES;
import static io.culver.faults.nemesis.Requirement.MAILBOXES;
import static io.culver.faults.nemesis.Requirement.MASTER_KEYS;
import static io.culver.faults.nemesis.Requirement.MEMORY_GROUPS;
import static io.culver.faults.nemesis.Requirement.MOUNTS;
import static io.culver.faults.nemesis.Requirement.RING;
import static io.culver.faults.nemesis.Requirement.SEARCHES;
import static io.culver.faults.nemesis.Requirement.SOCKETS;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The faults that can be injected into a cluster of processes. faults/README.md lists them by
 * number.
 */
@SuppressWarnings("ImmutableEnumChecker") // its functions have no state
public enum Fault {
    F1("kill -9 of a front end", ProcessKills::frontend),
    F2("kill -9 of a mailbox node", ProcessKills::mailbox, MAILBOXES),
    F3("kill -9 of a search node", ProcessKills::search, SEARCHES),
    F4("kill -9 of one Cassandra node", ProcessKills::cassandra, CASSANDRA),
    F5("kill -9 of all Cassandra nodes but one", ProcessKills::allCassandrasButOne, CASSANDRAS),
    F6("kill -9 of everything at once", ProcessKills::everything),
    F7("rolling restart with SIGTERM", ProcessKills::oneAfterTheOther),
    F9("a mailbox node cut off from everybody", Partitions::mailbox, MAILBOXES, FIREWALL),
    F10("all mailbox nodes cut off", Partitions::allMailboxes, MAILBOXES, FIREWALL),
    F11(
            "a Cassandra node cut off from the others",
            Partitions::cassandra,
            CASSANDRAS,
            FIREWALL,
            COMPILER),
    F12(
            "a Cassandra node that receives but cannot send",
            Partitions::mute,
            CASSANDRAS,
            FIREWALL,
            COMPILER),
    F13(
            "Cassandra nodes that can reach only one of them",
            Partitions::bridge,
            CASSANDRA_TRIPLE,
            FIREWALL,
            COMPILER),
    F14(
            "loss, resets, a slow link, silence, half-open connections",
            LinkFaults::bad,
            MAILBOXES,
            FIREWALL,
            SOCKETS),
    F16(
            "responses of a Cassandra node lost",
            LinkFaults::responsesLost,
            CASSANDRA,
            FIREWALL,
            SOCKETS),
    F17(
            "a Cassandra node dead for longer than hints are kept",
            ProcessKills::cassandraBeyondHints,
            CASSANDRA),
    F20("a Cassandra node paused", Pauses::cassandra, CASSANDRA),
    F21("a mailbox node paused", Pauses::mailbox, MAILBOXES),
    F22("a Cassandra node's clock jumps", ClockAndDiskFaults::clock, CASSANDRA, COMPILER),
    F24("a Cassandra node's disk is full", FullDisk::cassandra, CASSANDRA, MOUNTS),
    F27("a Cassandra node's disk is slow", ClockAndDiskFaults::slowDisk, CASSANDRA, COMPILER),
    F28("bits flip in tables and indexes", BitFlips::anywhere, CASSANDRA),
    F29("a process has no memory left", MemoryLimit::anyProcess, MEMORY_GROUPS),
    F32("search indexes lost or exchanged", LostIndexes::ofOneNode, SEARCHES),
    F33("all streams of changes reset each second", LinkFaults::streamsReset, MAILBOXES, SOCKETS),
    F37("processes that do not agree on the ring", RoutingDisagreement::differentRings, MAILBOXES),
    F43("a power cut", EmbeddedFaults::powerCut, EMBEDDED, LOOP_DEVICES),
    F44("a bit flips in the write-ahead log", EmbeddedFaults::damagedLog, EMBEDDED),
    F45("a Cassandra node joins", RingChanges::join, RING),
    F46("a dead Cassandra node is replaced", RingChanges::replace, RING),
    F47("all Cassandra nodes are repaired", RingChanges::repair, RING),
    F48("a Cassandra node leaves", RingChanges::leave, RING),
    F49("buckets are away, hang or refuse", BucketFaults::refusing, BUCKETS),
    F50("buckets lose, delay and repeat writes", BucketFaults::badWrites, BUCKETS),
    F51("buckets return wrong octets", BucketFaults::badReads, BUCKETS),
    F52("a bucket loses old objects", BucketFaults::lostObjects, BUCKETS),
    F53("a bucket is empty, or another's", BucketFaults::otherOwner, BUCKETS),
    F54(
            "encryption is enabled, or its master key is rotated",
            it -> it.cluster().nextMasterKey(),
            MASTER_KEYS);

    private final String what;
    private final Injection injection;
    private final List<Requirement> requirements;

    Fault(String what, Injection injection, Requirement... requirements) {
        this.what = what;
        this.injection = injection;
        this.requirements = List.of(requirements);
    }

    public String what() {
        return what;
    }

    Injection injection() {
        return injection;
    }

    boolean needs(Requirement requirement) {
        return requirements.contains(requirement);
    }

    /** What the fault needs and this machine or cluster lacks; empty if it can be injected. */
    String obstacle(ClusterSetting cluster) {
        return requirements.stream()
                .filter(requirement -> !requirement.isMet(cluster))
                .map(Requirement::what)
                .collect(Collectors.joining("; "));
    }
}
