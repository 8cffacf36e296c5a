package io.culver.perf.scale;

import io.culver.perf.day.Command;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Inboxes;
import io.culver.perf.day.Login;
import io.culver.perf.day.People;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.FreePort;
import io.culver.perf.server.ProcessorCap;
import io.culver.testkit.imap.ImapClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** More is requested than a mailbox node can serve. */
final class OverloadCases {
    private static final int PROGRAMS_OF_ACCOUNT = 4;

    private static final int NOOP_MILLIS = 100;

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
        InetSocketAddress jmap = FreePort.next();
        cluster.frontEnds().getFirst().set("jmap.enabled", true);
        cluster.frontEnds().getFirst().set("jmap.port", jmap.getPort());
        // As with the chart. The serial collector's pauses in a small heap would be measured
        // instead.
        for (ClusterNode it :
                Stream.concat(cluster.frontEnds().stream(), cluster.mailboxes().stream())
                        .toList()) {
            it.setHeap(1024);
            it.setJavaOptions(
                    Trial.isLargeMachine()
                            ? ""
                            : "-XX:TieredStopAtLevel=1 -XX:+UseG1GC -XX:MaxGCPauseMillis=30 -Xms1024m -XX:+AlwaysPreTouch -XX:MetaspaceSize=256m");
        }
        cluster.start();
        List<Login> two =
                Stream.of("greedy", "costly")
                        .map(it -> new Login(it + "@example.org", Accounts.PASSWORD))
                        .toList();
        Accounts.add(cluster, two.stream().map(Login::name).toList());
        List<CostlyUser> users =
                two.stream().map(it -> trial.own(new CostlyUser(it.name()))).toList();
        users.forEach(it -> it.prepare(cluster.imap().getFirst()));
        Inboxes.fill(TrialLoad.servers(cluster), two, trial.size(10_000, 1_000), _ -> {});
        trial.step("indexing");
        for (Login it : two) {
            try (ImapClient client = Accounts.selecting(it.name(), cluster.imap().getFirst())) {
                trial.await(
                        "its mail is indexed",
                        () -> client.command("SEARCH FUZZY TEXT harbour").isOk());
            }
        }
        TrialLoad others = TrialLoad.connect(trial, cluster, trial.accounts(100, 20));
        Figures usual = others.usual(trial.size(100, 40));

        others.mark("two accounts begin");
        for (CostlyUser it : users) {
            it.start(cluster.imap(), jmap);
        }
        Figures first = others.measure("they all begin at once", Duration.ofSeconds(5));
        Figures later = others.measure("beside the greedy accounts", trial.seconds(25, 5));
        Figures during = first.beside(later);

        Findings findings = trial.findings();
        findings.atLeast(
                "their answered requests",
                (double) users.stream().mapToLong(CostlyUser::answered).sum(),
                1);
        users.forEach(CostlyUser::close);
        others.judgeFailures("the others: refused or unanswered", during);
        findings.note("the others' usual p99, ms", usual.all().percentile(99));
        findings.note("the others' NOOP: usual p99, ms", usual.of(Command.NOOP).percentile(99));
        findings.note("the others' p99, ms", during.all().percentile(99));
        findings.timeAtMost(
                "the others' NOOP: p99, ms", during.of(Command.NOOP).percentile(99), NOOP_MILLIS);
        findings.note("the same without the first 5 s", later.of(Command.NOOP).percentile(99));
        others.finish();
    }
}
