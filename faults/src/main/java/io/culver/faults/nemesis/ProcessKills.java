package io.culver.faults.nemesis;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Kills processes and starts them again: F1 to F7, F17. */
final class ProcessKills {
    private ProcessKills() {}

    static String frontend(FaultContext context) throws IOException, InterruptedException {
        return kill(context, context.cluster().frontends());
    }

    static String mailbox(FaultContext context) throws IOException, InterruptedException {
        return kill(context, context.cluster().mailboxes());
    }

    static String search(FaultContext context) throws IOException, InterruptedException {
        return kill(context, context.cluster().searches());
    }

    private static String kill(FaultContext context, List<ClusterProcess> members)
            throws IOException, InterruptedException {
        ClusterProcess member = context.any(members);
        member.kill();
        context.sleep();
        member.restart();
        return member.name();
    }

    static String cassandra(FaultContext context) throws IOException, InterruptedException {
        CassandraProcess node = context.any(context.cluster().cassandras());
        node.kill();
        context.sleep();
        restartFirst(node);
        return context.cluster().name(node);
    }

    static String allCassandrasButOne(FaultContext context)
            throws IOException, InterruptedException {
        List<CassandraProcess> nodes = context.cluster().cassandras();
        CassandraProcess left = context.any(nodes);
        kill(nodes.stream().filter(node -> node != left).toList(), context.length());
        return "all but " + context.cluster().name(left);
    }

    /**
     * Keeps a node down for longer than the others store hints for it, and starts it without a
     * repair. If there are three nodes, another one is killed next, so that a quorum must include
     * the node that missed writes.
     */
    static String cassandraBeyondHints(FaultContext context)
            throws IOException, InterruptedException {
        List<CassandraProcess> nodes = context.cluster().cassandras();
        CassandraProcess node = context.any(nodes);
        Duration twice = StormCluster.HINT_WINDOW.multipliedBy(2);
        kill(List.of(node), context.length().compareTo(twice) > 0 ? context.length() : twice);
        String name = context.cluster().name(node);
        if (nodes.size() < 3) {
            return name;
        }
        CassandraProcess other = context.any(nodes.stream().filter(it -> it != node).toList());
        kill(List.of(other), context.length());
        return name + ", then " + context.cluster().name(other);
    }

    private static void kill(List<CassandraProcess> nodes, Duration length)
            throws IOException, InterruptedException {
        nodes.forEach(CassandraNode::kill);
        FaultContext.sleep(length);
        for (CassandraProcess node : nodes) {
            restartFirst(node);
        }
    }

    /** Starts a killed node, which must replay a commit log that grows with the storm. */
    private static void restartFirst(CassandraProcess node)
            throws IOException, InterruptedException {
        Priority.urgent(node.launch());
        Priority.usual(node.await());
    }

    static String everything(FaultContext context) throws IOException, InterruptedException {
        List<ClusterProcess> members = context.cluster().members().toList();
        members.forEach(ClusterProcess::kill);
        context.cluster().cassandras().forEach(CassandraNode::kill);
        for (CassandraProcess node : context.cluster().cassandras()) {
            restartFirst(node);
        }
        for (ClusterProcess member : members) {
            member.restart();
        }
        return "all";
    }

    /**
     * Restarts all processes one after the other. The description says when each was restarted, in
     * seconds since the fault began.
     */
    static String oneAfterTheOther(FaultContext context) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        List<String> turns = new ArrayList<>();
        for (ClusterProcess member : context.cluster().members().toList()) {
            turns.add(turn(member.name(), begun));
            member.stop();
            member.restart();
        }
        List<CassandraProcess> cassandras = context.cluster().cassandras();
        if (cassandras.size() > 1) {
            for (CassandraProcess node : cassandras) {
                turns.add(turn(context.cluster().name(node), begun));
                node.stop();
                restartFirst(node);
            }
        }
        return String.join(", ", turns);
    }

    private static String turn(String name, long begun) {
        return name + " at " + Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    }
}
