package io.culver.perf.scale;

import io.culver.perf.day.Figures;
import io.culver.perf.day.People;
import io.culver.perf.report.LinePlot;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.ProcessorCap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Clusters of 1, 2, 4 and more mailbox nodes, each with as many front ends or two. */
final class NodeCases {
    /**
     * What the machine serves for all nodes. Beyond it, deliveries would displace other commands.
     */
    private static final int RATE_OF_NODE = Trial.isLargeMachine() ? 50 : 15;

    /** Deliveries are rare and cost much: one node needs some 2,000 commands for a steady share. */
    private static final int SECONDS = Trial.isLargeMachine() ? 40 : 120;

    /** Four nodes serve 3.5 times as much as one. */
    private static final double EFFICIENCY = 0.875;

    private NodeCases() {}

    /** What the mailbox nodes have spent, in all or for each command. */
    private record Cost(double statements, double calls, double millis) {
        static Cost of(CulverCluster cluster) throws IOException {
            return new Cost(
                    (double) cluster.proxy().traffic().total().statements(),
                    cluster.count("rpc_seconds_count"),
                    cluster.mailboxes().stream()
                            .mapToDouble(it -> (double) it.processorTime().toMillis())
                            .sum());
        }

        Cost forEach(long commands, Cost before) {
            return new Cost(
                    (statements - before.statements) / commands,
                    (calls - before.calls) / commands,
                    (millis - before.millis) / commands);
        }
    }

    private static List<Integer> sizes(Trial trial) {
        int most = trial.options().nodes();
        int limit = trial.size(most, 2);
        return IntStream.concat(
                        IntStream.iterate(1, it -> it < limit, it -> 2 * it), IntStream.of(most))
                .boxed()
                .toList();
    }

    /** With equal load for each node, a command costs the same. */
    static void costs(Trial trial) throws Exception {
        List<Integer> sizes = sizes(trial);
        List<Cost> costs = new ArrayList<>();
        for (int nodes : sizes) {
            // A single front end saves calls: all sessions of an account share what changed.
            int frontEnds = Math.max(2, nodes);
            CulverCluster cluster = trial.cluster(new CulverCluster.Size(nodes, 0, frontEnds, 1));
            cluster.set("warm-up", false);
            if (trial.options().checkout().isEmpty()) {
                cluster.mailboxes().forEach(it -> ChangeCases.joinFast(trial, it));
            }
            cluster.start();
            for (ClusterNode node : cluster.mailboxes()) {
                ChangeCases.awaitShare(trial, node);
            }
            int accounts = Math.max(1, trial.accounts(160, 40) * nodes / sizes.getLast());
            try (TrialLoad load = TrialLoad.connect(trial, cluster, accounts)) {
                load.pace(RATE_OF_NODE * nodes);
                trial.pass(name(nodes) + ": warming up", trial.seconds(12, 6));
                Cost before = Cost.of(cluster);
                CqlTraffic traffic = cluster.proxy().traffic();
                Map<String, Long> calls = calls(cluster);
                Figures figures = load.measure(name(nodes), trial.seconds(SECONDS, 20));
                costs.add(Cost.of(cluster).forEach(figures.all().count(), before));
                Map<String, Long> added = calls(cluster);
                added.replaceAll((method, count) -> count - calls.getOrDefault(method, 0L));
                added.values().removeIf(it -> it == 0);
                String of = " of " + figures.all().count() + " commands";
                String statements = cluster.proxy().traffic().since(traffic).text();
                trial.findings().note(name(nodes) + ": statements" + of, statements);
                trial.findings().note(name(nodes) + ": calls" + of, added.toString());
                trial.findings()
                        .atLeast(
                                name(nodes) + ": served, % of the offered",
                                100 * figures.perSecond() / (RATE_OF_NODE * nodes),
                                85);
                load.judgeFailures(name(nodes) + ": refused or unanswered", figures);
            }
            trial.end(cluster);
        }
        var plot = new LinePlot("Cost of a command", "mailbox nodes");
        compare(trial, "statements", costs, Cost::statements, 10, plot);
        compare(trial, "calls", costs, Cost::calls, 10, plot);
        compare(trial, "ms of mailbox nodes' processors", costs, Cost::millis, 25, plot);
        trial.findings().add(plot);
    }

    private static Map<String, Long> calls(CulverCluster cluster) throws IOException {
        Map<String, Long> calls = new TreeMap<>();
        for (ClusterNode node : cluster.mailboxes()) {
            node.metrics()
                    .sums("rpc_seconds_count", "method")
                    .forEach((method, count) -> calls.merge(method, count.longValue(), Long::sum));
        }
        return calls;
    }

    private static void compare(
            Trial trial,
            String what,
            List<Cost> costs,
            ToDoubleFunction<Cost> figure,
            int percent,
            LinePlot plot) {
        List<Integer> sizes = sizes(trial);
        double ofOne = figure.applyAsDouble(costs.getFirst());
        for (int i = 0; i < costs.size(); i++) {
            double value = figure.applyAsDouble(costs.get(i));
            String name = name(sizes.get(i)) + ": " + what + " for each command";
            plot.add(what, sizes.get(i), value);
            if (i == 0) {
                trial.findings().note(name, value);
            } else {
                trial.findings().atMost(name, value, ofOne * (100 + percent) / 100);
            }
        }
    }

    /** Nodes with capped processors serve more, in proportion to their number. */
    static void throughput(Trial trial) throws Exception {
        if (!Trial.isLargeMachine() && trial.options().cap().isEmpty()) {
            trial.findings().note("needs", "eight cores, or `--cap`");
            return;
        }
        if (!ProcessorCap.isPossible()) {
            trial.findings().note("needs", "root, and the controller `cpu` of control groups");
            return;
        }
        double cores = trial.options().cap().orElse(1);
        trial.findings().note("cores of each mailbox node", cores);
        var plot = new LinePlot("Commands a second, at most", "mailbox nodes");
        double ofOne = 0;
        for (int nodes : sizes(trial)) {
            double best = best(trial, nodes, cores);
            String name = name(nodes) + ": commands a second";
            if (nodes == 1) {
                ofOne = best;
                trial.findings().note(name, best);
            } else {
                trial.findings().rateAtLeast(name, best, EFFICIENCY * nodes * ofOne);
            }
            plot.add("served", nodes, best);
            plot.add("in proportion", nodes, nodes * ofOne);
        }
        trial.findings().add(plot);
    }

    private static double best(Trial trial, int nodes, double cores) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(nodes, 0, nodes, 1));
        cluster.start();
        int accounts = Math.max(1, trial.accounts(800, 40) * nodes / trial.options().nodes());
        People people = People.of(TrialLoad.accounts(trial, cluster, accounts), 1);
        double best;
        try (TrialLoad load = TrialLoad.connect(trial, TrialLoad.servers(cluster), people)) {
            for (ClusterNode node : cluster.mailboxes()) {
                node.cap(cores);
            }
            best = load.best();
        }
        trial.end(cluster);
        return best;
    }

    private static String name(int nodes) {
        return nodes + (nodes == 1 ? " node" : " nodes");
    }
}
