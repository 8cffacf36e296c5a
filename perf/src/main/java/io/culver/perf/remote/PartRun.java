package io.culver.perf.remote;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.day.Command;
import io.culver.perf.day.Day;
import io.culver.perf.day.Deliveries;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Inboxes;
import io.culver.perf.day.Login;
import io.culver.perf.day.Mix;
import io.culver.perf.day.People;
import io.culver.perf.day.Servers;
import io.culver.perf.day.Setback;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Fills the accounts of one part, and runs their day. */
final class PartRun {
    /** The points of a plot. */
    private static final int MAX_STEPS = 200;

    private static final Duration CONNECT_TIME = Duration.ofMinutes(2);

    private final RemoteOptions options;
    private final Servers servers;
    private final RunKey key;
    private final Part part;
    private final Ticker ticker;

    PartRun(RemoteOptions options, Servers servers, RunKey key, Ticker ticker) {
        this.options = options;
        this.servers = servers;
        this.key = key;
        this.part = options.part();
        this.ticker = ticker;
    }

    /** Returns the people of the filled accounts. */
    People fill() throws InterruptedException {
        if (part.count() > key.accounts()) {
            throw new CannotRun(
                    key.accounts() + " accounts are too few for " + part.count() + " parts");
        }
        List<Login> accounts = key.logins(part);
        try {
            servers.check(accounts.getFirst());
        } catch (Setback e) {
            throw new CannotRun(
                    "cannot log in as "
                            + accounts.getFirst()
                            + ": "
                            + e.getMessage()
                            + "; are the accounts in the cluster of --server?",
                    e);
        }
        People people = People.of(accounts, options.connected / 100.0);
        try {
            Runnable onFilled = ticker.count("filling accounts", accounts.size());
            Inboxes.fill(servers, accounts, options.messages, _ -> onFilled.run());
            return people;
        } catch (IllegalStateException e) {
            throw refused(e);
        }
    }

    private static CannotRun refused(IllegalStateException cause) {
        return new CannotRun(
                cause.getMessage() + "; is this machine in culver.limits.trusted-networks?", cause);
    }

    /** The rate is that of all parts. Can be repeated. */
    PartResult run(People people, double rate) throws InterruptedException {
        ticker.say("connecting clients: " + people.connections());
        try (Day day = Day.start(servers, people)) {
            day.awaitConnected(CONNECT_TIME);
            day.pace(Mix.PROVIDER, rate * people.accounts().size() / key.accounts());
            ticker.say("warming up: " + options.warmUp + " s");
            watch(day, options.warmUp, "warm-up");
            return measure(day, rate);
        } catch (IllegalStateException e) {
            throw refused(e);
        }
    }

    private PartResult measure(Day day, double rate) throws InterruptedException {
        ticker.say("measuring: " + options.seconds + " s");
        Figures before = day.figures();
        Duration workBefore = processorTime();
        List<PartResult.Step> steps = watch(day, options.seconds, "day");
        Duration length = day.figures().since(before).length();
        double cores = (double) processorTime().minus(workBefore).toNanos() / length.toNanos();
        ticker.say("checking that all mail has arrived");
        Deliveries deliveries = day.finish();
        Figures all = day.figures();
        String machine =
                String.format(
                        Locale.ROOT,
                        "%.2f of %d cores",
                        cores,
                        Runtime.getRuntime().availableProcessors());
        return new PartResult(
                part,
                setting(rate),
                machine,
                new Figures(length, all.since(before).times(), all.incidents()),
                deliveries,
                steps);
    }

    @CanIgnoreReturnValue
    private List<PartResult.Step> watch(Day day, int seconds, String what)
            throws InterruptedException {
        int length = Math.max(1, Math.ceilDiv(seconds, MAX_STEPS));
        long first = Math.round(System.currentTimeMillis() / 1000.0 / length) * length;
        long begin = System.nanoTime();
        List<PartResult.Step> steps = new ArrayList<>();
        Figures last = day.figures();
        for (int passed = 0; passed < seconds; passed += length) {
            Thread.sleep(Duration.ofSeconds(passed + length).minusNanos(System.nanoTime() - begin));
            Figures now = day.figures();
            Figures step = now.since(last);
            last = now;
            steps.add(
                    new PartResult.Step(
                            first + passed,
                            length,
                            step.all(),
                            step.of(Command.NOTICE),
                            step.failures()));
            ticker.update(
                    String.format(
                            Locale.ROOT,
                            "%s %d of %d s: %.0f commands/s, p50 %.1f ms, p99 %.1f ms, %d waiting, %d connected, %d failures",
                            what,
                            passed + length,
                            seconds,
                            step.perSecond(),
                            step.all().percentile(50),
                            step.all().percentile(99),
                            day.waiting(),
                            day.connected(),
                            now.failures()));
        }
        return steps;
    }

    private String setting(double rate) {
        return String.format(
                Locale.ROOT,
                "%,d accounts in %s, %,d messages each, %d %% connected; %,.1f commands a second for %,d s",
                key.accounts(),
                key.domain(),
                options.messages,
                options.connected,
                rate,
                options.seconds);
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
