package io.culver.faults.nemesis;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a fault needs from the cluster or the machine. */
@SuppressWarnings("ImmutableEnumChecker") // its functions have no state
enum Requirement {
    EMBEDDED("the embedded store: --cassandra 0", ClusterSetting::isEmbedded),
    MAILBOXES("mailbox nodes: --cassandra 1 or more", it -> it.mailboxes() > 0),
    SEARCHES("search nodes: --cassandra 1 or more", it -> it.searches() > 0),
    CASSANDRA("--cassandra 1 or more", it -> it.cassandras() > 0),
    CASSANDRAS("--cassandra 2 or more", it -> it.cassandras() > 1),
    CASSANDRA_TRIPLE("--cassandra 3 or more", it -> it.cassandras() > 2),
    /** Nodes that can join and leave, with a majority left while one is dead. */
    RING("--cassandra 3 or more", it -> it.cassandras() > 2),
    /** Mail then moves to buckets during the whole storm. */
    BUCKETS("nothing", _ -> true),
    /** Versions before 0.7 then refuse the store. */
    MASTER_KEYS("nothing", _ -> true),
    FIREWALL("root and iptables", _ -> isRoot() && isThere("iptables")),
    SOCKETS("root and ss of iproute2", _ -> isRoot() && isThere("ss")),
    MOUNTS("root, to mount a tmpfs", _ -> isRoot() && isThere("mount")),
    LOOP_DEVICES(
            "root, loop devices and mkfs.ext4",
            _ -> Files.isWritable(Path.of("/dev/loop-control")) && isThere("mkfs.ext4")),
    COMPILER("GCC 16 as cc", _ -> isThere("cc")),
    MEMORY_GROUPS(
            "root and memory control groups of version 1 in " + MemoryLimit.ROOT,
            _ -> Files.isWritable(MemoryLimit.ROOT.resolve("cgroup.procs")));

    private final String what;
    private final Predicate<ClusterSetting> isMet;

    Requirement(String what, Predicate<ClusterSetting> isMet) {
        this.what = what;
        this.isMet = isMet;
    }

    String what() {
        return what;
    }

    boolean isMet(ClusterSetting cluster) {
        return isMet.test(cluster);
    }

    static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private static boolean isThere(String command) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, command)));
    }
}
