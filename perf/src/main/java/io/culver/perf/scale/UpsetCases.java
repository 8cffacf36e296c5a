package io.culver.perf.scale;

import io.culver.perf.day.Figures;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CulverCluster;
import java.time.Duration;

/** Something goes wrong under load. Commands may be refused, but nothing is lost, and it ends. */
final class UpsetCases {
    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final String SLOW_HITS = "culver_limit_hits_total{limit=\"slow-store\"}";
    private static final Duration STAY = Duration.ofSeconds(10);

    private UpsetCases() {}

    private interface Upset {
        void happen() throws Exception;
    }

    static void kill(Trial trial) throws Exception {
        CulverCluster cluster = ChangeCases.cluster(trial, 2);
        cluster.start();
        ClusterNode node = cluster.mailboxes().getLast();
        besideStorm(
                trial,
                cluster,
                "SIGKILL",
                () -> {
                    node.kill();
                    node.start();
                    ChangeCases.awaitShare(trial, node);
                });
    }

    static void slowStore(Trial trial) throws Exception {
        CulverCluster cluster = ChangeCases.cluster(trial, 1);
        cluster.start();
        besideStorm(
                trial,
                cluster,
                "Cassandra is slow",
                () -> {
                    cluster.proxy().delay(SLOW);
                    trial.pass("Cassandra answers after 5 s", trial.seconds(40, 15));
                    cluster.proxy().delay(trial.options().delay());
                    trial.findings().atLeast("counted for the alarm", cluster.count(SLOW_HITS), 1);
                });
    }

    static void flapping(Trial trial) throws Exception {
        CulverCluster cluster = ChangeCases.cluster(trial, 2);
        ClusterNode node = cluster.mailboxes().getLast();
        cluster.start(node);
        besideStorm(
                trial,
                cluster,
                "a node comes and goes",
                () -> {
                    for (int i = 0; i < trial.size(4, 2); i++) {
                        node.start();
                        trial.pass("the node has come", STAY);
                        if (i % 2 == 0) {
                            node.kill();
                        } else {
                            node.stop();
                        }
                    }
                });
    }

    static void reconnect(Trial trial) throws Exception {
        CulverCluster cluster = ChangeCases.cluster(trial, 1);
        cluster.start();
        TrialLoad load = ChangeCases.atFirstFrontEnd(trial, cluster, trial.accounts(500, 25));
        int sessions = load.day().connected();
        trial.findings().note("sessions", sessions);
        endure(
                trial,
                load,
                "SIGKILL",
                () -> {
                    double hashes = cluster.count(ChangeCases.HASHES);
                    long begin = System.nanoTime();
                    cluster.frontEnds().getFirst().kill();
                    ClusterNode other = cluster.frontEnds().getLast();
                    trial.await(
                            "all are back",
                            () ->
                                    other.metrics().sum("imap_connections") >= sessions
                                            && load.day().connected() >= sessions);
                    Findings findings = trial.findings();
                    findings.note("seconds until all were back", (System.nanoTime() - begin) / 1e9);
                    findings.note("hashed passwords", cluster.count(ChangeCases.HASHES) - hashes);
                });
    }

    private static void besideStorm(Trial trial, CulverCluster cluster, String name, Upset upset)
            throws Exception {
        TrialLoad load = TrialLoad.connect(trial, cluster, trial.accounts(100, 20));
        TrialStorm storm = TrialStorm.beginAmidFaults(trial, cluster);
        endure(trial, load, name, upset);
        var _ = storm.check("storm");
    }

    private static void endure(Trial trial, TrialLoad load, String name, Upset upset)
            throws Exception {
        load.pace(trial.size(60, 20));
        trial.pass("warming up", trial.seconds(8, 3));
        Figures before = load.day().figures();
        load.mark(name);
        upset.happen();
        trial.pass("recovering", STAY);
        Figures during = load.day().figures().since(before);
        trial.findings().note("refused or unanswered", during.failures());
        load.noteFailures(during);
        trial.findings().note("longest wait, ms", during.all().max());
        Figures after = load.measure("afterwards", trial.seconds(10, 4));
        trial.findings().atLeast("10 s later: served commands", (double) after.all().count(), 1);
        load.judgeFailures("10 s later: refused or unanswered", after);
        load.finish();
    }
}
