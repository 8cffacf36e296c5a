package io.culver.perf.scale;

import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;

/** What a delivery costs if the account is not in memory. */
final class DeliveryCase {
    private static final int MESSAGES = 10_000;

    private DeliveryCase() {}

    static void run(Trial trial) throws Exception {
        int accounts = trial.accounts(50, 10);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 1, 1));
        cluster.start();
        Accounts.addFilled(trial, cluster, accounts, MESSAGES);
        ClusterNode node = cluster.mailboxes().getFirst();
        node.stop();
        node.start();
        Accounts.awaitService(trial, cluster);

        CqlTraffic before = trial.awaitSilence(cluster);
        trial.step("delivering");
        int refused = 0;
        for (String login : Accounts.logins(accounts)) {
            refused += Accounts.deliver(login, cluster) ? 0 : 1;
        }
        CqlTraffic traffic = trial.awaitSilence(cluster).since(before);
        // The row of the scripts for all users is read once in five seconds, for all deliveries.
        long ofNode = traffic.ofNodes().statements() + traffic.of("index_manifest").statements();
        double statements = traffic.total().statements() - ofNode;
        Findings findings = trial.findings();
        findings.none("refused deliveries", refused);
        findings.atMost("statements for each delivery", statements / accounts, 5);
        findings.atMost("KB read for each delivery", traffic.total().octets() / 1e3 / accounts, 20);
        findings.note("statements of " + accounts + " deliveries", traffic.text());
    }
}
