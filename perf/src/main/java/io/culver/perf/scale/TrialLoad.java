package io.culver.perf.scale;

import io.culver.perf.day.Command;
import io.culver.perf.day.Day;
import io.culver.perf.day.Deliveries;
import io.culver.perf.day.Endpoint;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Inboxes;
import io.culver.perf.day.Incident;
import io.culver.perf.day.Login;
import io.culver.perf.day.Mix;
import io.culver.perf.day.People;
import io.culver.perf.day.Servers;
import io.culver.perf.day.Trust;
import io.culver.perf.report.LinePlot;
import io.culver.perf.server.CulverCluster;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A provider's day on the cluster of a case, with plots of its course. */
final class TrialLoad implements AutoCloseable {
    private static final int MESSAGES = 60;
    private static final int FIRST_RATE = 40;
    private static final int SHOWN_INCIDENTS = 3;

    /** Most cases have no search node. */
    private static final Mix MIX = Mix.PROVIDER.without(Command.SEARCH);

    private final Trial trial;
    private final Day day;
    private final long begin = System.nanoTime();
    private final LinePlot rates = new LinePlot("Commands a second", "seconds");
    private final LinePlot times = new LinePlot("Milliseconds until the response", "seconds");
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private Figures plotted;
    private volatile double offered;

    private TrialLoad(Trial trial, Day day) {
        this.trial = trial;
        this.day = day;
        this.plotted = day.figures();
        var _ = clock.scheduleWithFixedDelay(this::sample, 1, 1, TimeUnit.SECONDS);
    }

    static Servers servers(CulverCluster cluster) {
        return Servers.of(endpoints(cluster.imap()), endpoints(cluster.lmtp()), Trust.all());
    }

    static List<Endpoint> endpoints(List<InetSocketAddress> addresses) {
        return addresses.stream().map(Endpoint::plain).toList();
    }

    /** Adds accounts with some mail. */
    static List<Login> accounts(Trial trial, CulverCluster cluster, int count)
            throws InterruptedException {
        Accounts.add(cluster, Accounts.logins(count));
        return fill(trial, cluster, count);
    }

    /** Gives existing accounts some mail. */
    static List<Login> fill(Trial trial, CulverCluster cluster, int count)
            throws InterruptedException {
        List<Login> accounts =
                Accounts.logins(count).stream()
                        .map(it -> new Login(it, Accounts.PASSWORD))
                        .toList();
        trial.step("filling " + count + " accounts");
        Inboxes.fill(servers(cluster), accounts, MESSAGES, _ -> {});
        return accounts;
    }

    /** Adds accounts, and connects a program and phones of each. */
    static TrialLoad connect(Trial trial, CulverCluster cluster, int accounts)
            throws InterruptedException {
        return connect(trial, servers(cluster), People.of(accounts(trial, cluster, accounts), 1));
    }

    static TrialLoad connect(Trial trial, Servers servers, People people)
            throws InterruptedException {
        trial.step("connecting " + people.connections() + " clients");
        Day day = trial.own(Day.start(servers, people));
        day.awaitConnected(Duration.ofMinutes(2));
        return trial.own(new TrialLoad(trial, day));
    }

    private synchronized void sample() {
        Figures now = day.figures();
        Figures second = now.since(plotted);
        plotted = now;
        double at = seconds();
        rates.add("offered", at, offered);
        rates.add("served", at, second.perSecond());
        rates.add("failed", at, 1e9 * second.failures() / Math.max(1, second.length().toNanos()));
        if (second.all().count() > 0) {
            times.add("median", at, second.all().percentile(50));
            times.add("99th percentile", at, second.all().percentile(99));
        }
    }

    private double seconds() {
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Names an event in the progress and in the plots. */
    synchronized void mark(String event) {
        trial.step(event);
        rates.mark(seconds(), event);
        times.mark(seconds(), event);
    }

    Day day() {
        return day;
    }

    void pace(double perSecond) {
        offered = perSecond;
        day.pace(MIX, perSecond);
    }

    Figures measure(String what, Duration time) throws InterruptedException {
        Figures before = day.figures();
        trial.pass(what, time);
        return day.figures().since(before);
    }

    /** Warms up at this rate, which then stays, and returns the usual figures. */
    Figures usual(double perSecond) throws InterruptedException {
        pace(perSecond);
        trial.pass("warming up", trial.seconds(8, 3));
        return measure("the usual load", trial.seconds(12, 4));
    }

    /**
     * Returns the highest rate that is served. The first climb may end early, as compilers work.
     */
    double best() throws InterruptedException {
        double first = climb();
        return trial.options().isQuick() ? first : Math.max(first, climb());
    }

    /** Raises the rate until less than half of it is served. */
    private double climb() throws InterruptedException {
        day.patience(Duration.ofSeconds(2));
        pace(FIRST_RATE);
        double best = measure("warming up", Duration.ofSeconds(15)).perSecond();
        if (best == 0) {
            throw new IllegalStateException("nothing was served: " + day.figures().incidents());
        }
        for (double rate = FIRST_RATE; ; rate *= 1.5) {
            pace(rate);
            double served =
                    measure(Math.round(rate) + " a second", trial.seconds(4, 2)).perSecond();
            best = Math.max(best, served);
            if (best < rate / 2) {
                return best;
            }
        }
    }

    /** Wants no refusal, and that nobody waits much longer than usually. */
    void judgeChange(Figures usual, Figures during) {
        Findings findings = trial.findings();
        findings.atLeast("served commands", (double) during.all().count(), 1);
        judgeFailures("refused or unanswered", during);
        double p99 = usual.all().percentile(99);
        findings.note("usual p99, ms", p99);
        findings.timeAtMost("p99, ms", during.all().percentile(99), 2 * p99);
        findings.timeAtMost("longest wait, ms", during.all().max(), 1_000);
    }

    void judgeFailures(String name, Figures figures) {
        trial.findings().none(name, figures.failures());
        noteFailures(figures);
    }

    /** Notes the most frequent failures. */
    void noteFailures(Figures figures) {
        String texts =
                figures.incidents().entrySet().stream()
                        .filter(it -> it.getKey().kind() != Incident.Kind.BYE)
                        .sorted(Map.Entry.<Incident, Long>comparingByValue().reversed())
                        .limit(SHOWN_INCIDENTS)
                        .map(it -> text(it.getKey(), it.getValue()))
                        .collect(Collectors.joining(", "));
        if (!texts.isEmpty()) {
            trial.findings().note("most frequent failures", texts);
        }
    }

    private static String text(Incident incident, long count) {
        String kind = incident.kind().name().toLowerCase(Locale.ROOT);
        return count + " " + kind + ": `" + incident.text() + "`";
    }

    /** Ends the load, checks that no mail is lost, and adds the plots. */
    void finish() throws InterruptedException {
        clock.close();
        trial.step("checking the deliveries");
        Deliveries deliveries = day.finish();
        trial.findings()
                .none(
                        "of " + deliveries.acknowledged() + " acknowledged deliveries, not found",
                        deliveries.missing() + deliveries.unchecked());
        trial.findings().add(rates);
        trial.findings().add(times);
    }

    @Override
    public void close() {
        clock.close();
        day.close();
    }
}
