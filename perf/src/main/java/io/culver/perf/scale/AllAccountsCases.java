package io.culver.perf.scale;

import io.culver.model.LoginName;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.admin.upkeep.Verified;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.feature.backup.RestoreMarks;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.task.ShowTask;
import io.culver.node.frame.task.Task;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/** Work on all accounts, and the first login after a restore. */
final class AllAccountsCases {
    private static final String JOBS = "culver_account_jobs_total";

    private AllAccountsCases() {}

    static void verify(Trial trial) throws Exception {
        int accounts = trial.accounts(20_000, 2_000);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(3, 0, 0, 0));
        cluster.start();
        trial.keyspaces().addEmptyAccounts(cluster.keyspace(), accounts);
        Operator operator = Operator.at(cluster.mailboxes().getFirst(), trial);
        trial.await(
                "all nodes have joined",
                () ->
                        operator.client().run(new ShowCluster()).mailboxNodes().stream()
                                .allMatch(it -> it.weight() == 100));
        Findings findings = trial.findings();

        trial.step("verifying");
        CqlTraffic before = cluster.proxy().traffic();
        findings.none("accounts left out", accounts - verified(operator, _ -> {}));
        findings.atMost(
                "reads of each row of the directory",
                (double) cluster.proxy().traffic().since(before).of("login").rows() / accounts,
                1);
        double furthest = 0;
        for (ClusterNode node : cluster.mailboxes()) {
            furthest = Math.max(furthest, Math.abs(3 * node.metrics().sum(JOBS) / accounts - 1));
        }
        findings.atMost("largest deviation of a node from its share", furthest, 0.2);

        trial.step("verifying while a node is killed");
        findings.none(
                "accounts left out if a node is killed",
                accounts
                        - verified(
                                operator,
                                done -> {
                                    if (done == accounts / 4) {
                                        kill(cluster.mailboxes().getLast());
                                    }
                                }));
        findings.none(
                "accounts left out or counted twice if the leading node is killed",
                accounts - withoutLeader(trial, cluster, operator));
    }

    private static long verified(Operator operator, IntConsumer progress) {
        Set<LoginName> sound = new HashSet<>();
        operator.client()
                .follow(
                        new VerifyAccounts(Optional.empty(), true, false),
                        it -> {
                            if (it.latest()
                                    .filter(step ->
                                            step.ended()
                                                    && step.differences() == 0
                                                    && sound.add(step.account()))
                                    .isPresent()) {
                                progress.accept(sound.size());
                            }
                        });
        return sound.size();
    }

    private static long withoutLeader(Trial trial, CulverCluster cluster, Operator first)
            throws Exception {
        long task = first.client().start(new VerifyAccounts(Optional.empty(), true, false));
        cluster.proxy().delay(Duration.ofMillis(10)); // so that it cannot end first
        trial.await(
                "it has stored progress",
                () ->
                        first.client()
                                .run(new ShowTask(task))
                                .resultAs(Verified.class)
                                .filter(it -> it.accounts() > 0)
                                .isPresent());
        ClusterNode leader = cluster.mailboxes().getFirst();
        leader.kill();
        cluster.proxy().delay(trial.options().delay());
        leader.start();
        Task ended = Operator.at(leader, trial).await(task);
        trial.findings().atLeast("interruptions of that task", ended.interruptions(), 1);
        return ended.resultAs(Verified.class).orElseThrow().accounts();
    }

    private static void kill(ClusterNode node) {
        try {
            node.kill();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The rows are those that {@code culver restore} leaves when it lets nodes start. */
    static void firstLogin(Trial trial) throws Exception {
        int most = trial.accounts(100_000, 10_000);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 1, 0));
        cluster.start();
        Accounts.addFilled(trial, cluster, 2, 1_000);
        long small = firstLogin(trial, cluster, most / 10, Accounts.login(0));
        long large = firstLogin(trial, cluster, most, Accounts.login(1));
        trial.findings()
                .note(
                        Findings.number(most / 10.0)
                                + " accounts: statements from the start to SELECT",
                        small);
        trial.findings()
                .atMost(
                        Findings.number(most) + " accounts: the same",
                        (double) large,
                        (double) small + 2);
    }

    private static long firstLogin(Trial trial, CulverCluster cluster, int accounts, String login)
            throws Exception {
        String validity = validity(login, cluster);
        cluster.frontEnds().getFirst().kill();
        cluster.mailboxes().getFirst().stop();
        trial.step("writing " + Findings.number(accounts) + " accounts");
        trial.keyspaces().addEmptyAccounts(cluster.keyspace(), accounts);
        String restore =
                RecordJson.write(new RestoreMarks.Restore("of " + accounts, Instant.now()));
        trial.keyspaces().addRows(cluster.keyspace(), 1, _ -> List.of("store", "restore", restore));
        CqlTraffic before = cluster.proxy().traffic();
        cluster.mailboxes().getFirst().start();
        cluster.frontEnds().getFirst().start();
        boolean isRenewed = !validity(login, cluster).equals(validity);
        CqlTraffic traffic = cluster.proxy().traffic().since(before);
        trial.findings()
                .none(
                        Findings.number(accounts) + " accounts: logins with the old UIDVALIDITY",
                        isRenewed ? 0 : 1);
        trial.findings().note("their statements", traffic.text());
        return traffic.total().statements() - traffic.ofNodes().statements();
    }

    private static String validity(String login, CulverCluster cluster) {
        try (ImapClient client = Accounts.selecting(login, cluster.imap().getFirst())) {
            return client.command("STATUS INBOX (UIDVALIDITY)")
                    .orThrow()
                    .untagged()
                    .getFirst()
                    .text();
        }
    }
}
