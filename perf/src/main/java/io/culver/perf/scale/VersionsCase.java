package io.culver.perf.scale;

import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.EarlierVersion;
import java.util.List;

/**
 * Beside a mailbox node and a front end of the last release, a node joins, all mailbox nodes
 * restart, and a front end drains, during a storm.
 */
final class VersionsCase {
    private VersionsCase() {}

    static void run(Trial trial) throws Exception {
        EarlierVersion version = EarlierVersion.last();
        trial.step("building " + version.commit());
        beside(trial, version.commit(), CulverBuild.of(version.checkout(trial.home())));
    }

    private static void beside(Trial trial, String name, CulverBuild earlier) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(3, 1, 2, 0));
        List<ClusterNode> mailboxes = cluster.mailboxes();
        ClusterNode joining = mailboxes.get(1);
        ClusterNode old = mailboxes.getLast();
        mailboxes.subList(0, 2).forEach(it -> ChangeCases.joinFast(trial, it));
        old.use(earlier);
        cluster.frontEnds().getFirst().use(earlier);
        old.start(); // creates the keyspace, as before an upgrade
        cluster.start(joining);

        int commands = trial.size(300, 100);
        TrialStorm storm = TrialStorm.beginAmidFaults(trial, cluster);
        storm.await(commands);
        trial.step(name + ": a node joins");
        joining.start();
        ChangeCases.awaitShare(trial, joining);
        for (ClusterNode node : List.of(old, mailboxes.getFirst(), joining)) {
            trial.step(name + ": a node restarts");
            node.stop();
            node.start();
            storm.await(commands);
        }
        trial.step(name + ": a front end drains");
        cluster.frontEnds().getLast().stop();
        cluster.frontEnds().getLast().start();
        storm.await(commands);
        trial.findings().none(name + ": refused or unanswered", storm.check(name));
        trial.end(cluster);
    }
}
