package io.culver.perf.scale;

import io.culver.model.LoginName;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.imap.ImapClient;
import java.util.ArrayList;
import java.util.List;

/**
 * What a large directory costs in the background. Five minutes after their start, mailbox nodes
 * count a sample of their shares, and begin to sweep. A quick run does not wait for that.
 */
final class DirectoryCase {
    private static final int INDEXES = 10;

    /** The part of a round that the case sees at most: that of 20 minutes is caught up at first. */
    private static final double PART_OF_ROUND = 0.1;

    /** A node that starts counts 5,000 accounts, and finishes that slice. */
    private static final int COUNTED = 7_000;

    private DirectoryCase() {}

    private record Directory(CulverCluster cluster, int accounts, CqlTraffic.Count check) {
        String name() {
            return Findings.number(accounts) + " accounts: ";
        }
    }

    static void run(Trial trial) throws Exception {
        List<Directory> both = new ArrayList<>();
        both.add(prepare(trial, 1_000));
        both.add(prepare(trial, Math.max(2_000, trial.accounts(1_000_000, 20_000))));
        Findings findings = trial.findings();
        CqlTraffic.Count small = both.getFirst().check;
        Directory large = both.getLast();
        findings.note(
                both.getFirst().name() + "statements of a search node's check", small.statements());
        findings.atMost(
                large.name() + "statements of a search node's check",
                (double) large.check.statements(),
                Math.ceil(1.25 * small.statements()));
        findings.atMost(
                large.name() + "KB of it", large.check.octets() / 1e3, 1.25 * small.octets() / 1e3);
        if (trial.options().isQuick()) {
            return;
        }
        trial.rest();
        for (Directory one : both) {
            for (ClusterNode node : one.cluster.mailboxes()) {
                trial.await("the nodes sweep", () -> node.metrics().sum("culver_accounts") > 0);
            }
        }
        trial.pass("sweeping", trial.seconds(30, 0));
        for (Directory one : both) {
            CulverCluster cluster = one.cluster;
            double rows = (double) cluster.proxy().traffic().of("login").rows() / one.accounts;
            int counted = Math.min(one.accounts, COUNTED * cluster.mailboxes().size());
            findings.atLeast(
                    one.name() + "swept", cluster.count("culver_sweeper_accounts_total"), 1);
            findings.atMost(
                    one.name() + "reads of each row by " + cluster.mailboxes().size() + " nodes",
                    rows,
                    PART_OF_ROUND + (counted + 100.0) / one.accounts); // and this case's logins
        }
    }

    private static Directory prepare(Trial trial, int accounts) throws Exception {
        int nodes = trial.size(trial.options().nodes(), 1);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(nodes, 1, 1, 0));
        cluster.start();
        Accounts.add(cluster, Accounts.logins(INDEXES));
        trial.forEach("making indexes", INDEXES, it -> index(Accounts.login(it), cluster));
        cluster.frontEnds().getFirst().stop();
        ClusterNode search = cluster.searches().getFirst();
        search.stop();
        trial.step("writing " + Findings.number(accounts) + " accounts");
        trial.keyspaces().addLogins(cluster.keyspace(), accounts - INDEXES + 1);
        try (var administration = cluster.administration()) {
            administration.run(new DeleteAccount(new LoginName(Accounts.login(0)), false));
        }

        trial.step("a search node checks for deleted accounts");
        CqlTraffic before = trial.awaitSilence(cluster);
        search.start();
        search.awaitLog("Search index of a deleted account deleted");
        CqlTraffic check = trial.awaitSilence(cluster).since(before);
        search.kill();
        if (!trial.options().isQuick()) {
            for (ClusterNode node : cluster.mailboxes()) {
                node.kill();
                node.set("mailbox.swept-accounts-per-second", 10);
                node.start();
            }
        }
        return new Directory(cluster, accounts, check.total());
    }

    private static void index(String login, CulverCluster cluster) {
        try (ImapClient client = Accounts.selecting(login, cluster.imap().getFirst())) {
            client.append("INBOX", Accounts.MAIL).orThrow();
            for (int stored = 1; stored < 256; stored *= 2) { // mail is indexed by the hundred
                client.command("COPY 1:* INBOX").orThrow();
            }
            client.command("SEARCH TEXT ferry").orThrow();
        }
    }
}
