package io.culver.perf.scale;

import io.culver.perf.day.Figures;
import io.culver.perf.day.People;
import io.culver.perf.day.Servers;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.Metrics;

/** The cluster changes under load, and nobody is refused or waits long. */
final class ChangeCases {
    static final String HASHES = "culver_password_hash_seconds_count";

    private static final String WEIGHT = "culver_node_weight";
    private static final int SESSIONS_OF_ACCOUNT = 4;

    private ChangeCases() {}

    /** A cluster whose nodes join faster than by default, unless they are of another version. */
    static CulverCluster cluster(Trial trial, int mailboxes) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(mailboxes, 0, 2, 1));
        if (trial.options().checkout().isEmpty()) {
            cluster.mailboxes().forEach(it -> joinFast(trial, it));
        }
        return cluster;
    }

    static void joinFast(Trial trial, ClusterNode node) {
        node.set("mailbox.join-time", trial.size(15, 4) + "s");
    }

    /** Waits until a mailbox node has its whole share. Earlier versions have it at once. */
    static void awaitShare(Trial trial, ClusterNode node) throws Exception {
        trial.await(
                "the node has its share",
                () -> {
                    Metrics metrics = node.metrics();
                    return !metrics.has(WEIGHT) || metrics.sum(WEIGHT) >= 1;
                });
    }

    static void join(Trial trial) throws Exception {
        CulverCluster cluster = cluster(trial, trial.size(3, 2));
        ClusterNode joining = cluster.mailboxes().getLast();
        cluster.start(joining);
        awaitShare(trial, cluster.mailboxes().reversed().get(1));
        TrialLoad load = TrialLoad.connect(trial, cluster, trial.accounts(200, 30));
        Figures usual = load.usual(trial.size(100, 30));

        Figures before = load.day().figures();
        double loads = cluster.count(MemoryCase.LOADS);
        load.mark("a node starts");
        joining.start();
        awaitShare(trial, joining);
        trial.pass("after the change", trial.seconds(10, 6));
        load.judgeChange(usual, load.day().figures().since(before));
        double moved = joining.metrics().sum("culver_owner_accounts");
        trial.findings().atLeast("accounts that moved", moved, 1);
        trial.findings().atMost("loads", cluster.count(MemoryCase.LOADS) - loads, moved);
        load.finish();
    }

    static void restart(Trial trial) throws Exception {
        CulverCluster cluster = cluster(trial, trial.size(3, 2));
        cluster.start();
        awaitShare(trial, cluster.mailboxes().getLast());
        int accounts = trial.accounts(200, 30);
        TrialLoad load = TrialLoad.connect(trial, cluster, accounts);
        Figures usual = load.usual(trial.size(100, 30));

        Figures before = load.day().figures();
        double loads = cluster.count(MemoryCase.LOADS);
        for (ClusterNode node : cluster.mailboxes()) {
            load.mark("SIGTERM");
            node.stop();
            node.start();
            awaitShare(trial, node);
            trial.pass("after a restart", trial.seconds(5, 5));
        }
        load.judgeChange(usual, load.day().figures().since(before));
        trial.findings()
                .atMost(
                        "loads of " + accounts + " accounts that leave and return",
                        cluster.count(MemoryCase.LOADS) - loads,
                        2 * accounts);
        load.finish();
    }

    static void drain(Trial trial) throws Exception {
        CulverCluster cluster = cluster(trial, 1);
        cluster.set("imap.drain-seconds", 60);
        cluster.start();
        int accounts = trial.accounts(500, 25);
        TrialLoad load = atFirstFrontEnd(trial, cluster, accounts);
        Figures usual = load.usual(trial.size(100, 30));

        Figures before = load.day().figures();
        double loads = cluster.count(MemoryCase.LOADS);
        double hashes = cluster.count(HASHES);
        int sessions = load.day().connected();
        load.mark("SIGTERM");
        cluster.frontEnds().getFirst().stop();
        trial.await("all are back", () -> load.day().connected() >= sessions);
        trial.pass("after the change", trial.seconds(5, 2));
        trial.findings().note("sessions", sessions);
        load.judgeChange(usual, load.day().figures().since(before));
        trial.findings().none("loads", cluster.count(MemoryCase.LOADS) - loads);
        trial.findings().none("hashed passwords", cluster.count(HASHES) - hashes);
        load.finish();
    }

    /**
     * Connects people with real password hashes to the first front end. New connections then go to
     * the second, as they would behind a load balancer.
     */
    static TrialLoad atFirstFrontEnd(Trial trial, CulverCluster cluster, int accounts)
            throws InterruptedException {
        Accounts.addHashed(trial, cluster, Accounts.logins(accounts));
        int programs = Math.max(1, accounts / 4);
        var people =
                new People(
                        TrialLoad.fill(trial, cluster, accounts),
                        accounts,
                        programs,
                        SESSIONS_OF_ACCOUNT * accounts - programs);
        Servers servers = TrialLoad.servers(cluster);
        servers.imap().set(TrialLoad.endpoints(cluster.imap().subList(0, 1)));
        TrialLoad load = TrialLoad.connect(trial, servers, people);
        servers.imap().set(TrialLoad.endpoints(cluster.imap().subList(1, 2)));
        return load;
    }
}
