package io.culver.perf.scale;

import io.culver.perf.day.Command;
import io.culver.perf.day.Day;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Inboxes;
import io.culver.perf.day.Login;
import io.culver.perf.day.Mix;
import io.culver.perf.day.People;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.ProcessorCap;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** More is requested than a mailbox node can serve. */
final class OverloadCases {
    private static final int PROGRAMS_OF_ACCOUNT = 4;
    private static final int GREEDY_CONNECTIONS = 50;
    private static final Mix GREED =
            new Mix(Map.of(Command.SEARCH, 1, Command.SORT, 1, Command.DOWNLOAD, 1));

    /** More than the connections can send, so that each is always busy. */
    private static final int GREEDY_RATE = 2_000;

    private OverloadCases() {}

    static void overload(Trial trial) throws Exception {
        Findings findings = trial.findings();
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 1, 1));
        cluster.start();
        int accounts = trial.accounts(250, 50);
        List<Login> logins = TrialLoad.accounts(trial, cluster, accounts);
        var people = new People(logins, accounts, PROGRAMS_OF_ACCOUNT * accounts, accounts);
        TrialLoad load = TrialLoad.connect(trial, TrialLoad.servers(cluster), people);
        if (ProcessorCap.isPossible()) { // otherwise the clients may be what limits the rate
            double cores = trial.options().cap().orElse(Trial.isLargeMachine() ? 1 : 0.25);
            cluster.mailboxes().getFirst().cap(cores);
            findings.note("cores of the mailbox node", cores);
        }
        double best = load.best();
        load.day().pause();
        Figures usual = load.usual(best / 3);

        load.mark("three times its best");
        load.pace(3 * best);
        Figures during = load.measure("overload", trial.seconds(60, 10));
        load.mark("a third");
        load.pace(best / 3);
        trial.pass("recovering", Duration.ofSeconds(10));
        Figures after = load.measure("afterwards", trial.seconds(10, 4));

        findings.note("best rate, commands a second", best);
        findings.atLeast(
                "served during the overload, % of it", 100 * during.perSecond() / best, 80);
        findings.atMost(
                "served, % of the offered: else its best was higher",
                100 * during.perSecond() / (3 * best), 45);
        load.noteFailures(during);
        load.judgeFailures("10 s later: refused or unanswered", after);
        findings.atLeast(
                "10 s later: served, % of the offered", 300 * after.perSecond() / best, 80);
        double p99 = usual.all().percentile(99);
        findings.note("usual p99, ms", p99);
        findings.timeAtMost("10 s later: p99, ms", after.all().percentile(99), 2 * p99);
        load.finish();
    }

    static void greedy(Trial trial) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 1, 2, 1));
        cluster.start();
        List<Login> one = List.of(new Login("greedy@example.org", Accounts.PASSWORD));
        Accounts.add(cluster, List.of(one.getFirst().name()));
        Inboxes.fill(TrialLoad.servers(cluster), one, trial.size(10_000, 1_000), _ -> {});
        TrialLoad others = TrialLoad.connect(trial, cluster, trial.accounts(100, 20));
        Day greedy =
                trial.own(
                        Day.start(
                                TrialLoad.servers(cluster),
                                new People(one, 1, GREEDY_CONNECTIONS, 0)));
        greedy.awaitConnected(Duration.ofMinutes(1));
        Figures usual = others.usual(trial.size(100, 40));

        others.mark("one account begins");
        greedy.patience(Duration.ofSeconds(1));
        greedy.pace(GREED, GREEDY_RATE);
        Figures during = others.measure("beside the greedy account", trial.seconds(30, 10));
        Findings findings = trial.findings();
        findings.atLeast("its served commands", (double) greedy.figures().all().count(), 1);
        greedy.close();
        others.judgeFailures("the others: refused or unanswered", during);
        double p99 = usual.all().percentile(99);
        findings.note("the others' usual p99, ms", p99);
        findings.timeAtMost("the others' p99, ms", during.all().percentile(99), 2 * p99);
        others.finish();
    }
}
