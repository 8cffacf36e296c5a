package io.culver.perf.ageing;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.server.CqlProxy;
import io.culver.perf.server.WholeCulver;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Five accounts live for three years, with a bucket. Two weeks of the first year and of the third
 * are counted, with the same mail. The weeks before them also pass day by day; other months are one
 * step, with tiny messages.
 */
final class Years {
    /** Nodes read them by real time, whatever their accounts do. */
    private static final Set<String> OF_NODES =
            Set.of(
                    "registry",
                    "login",
                    "deleted_account",
                    "grant_key",
                    "session_end",
                    "schema_version",
                    "event_position");

    /** In the statements about the rows of the whole installation. */
    private static final String NO_ACCOUNT = "\u0010" + "\0".repeat(16);

    private static final String ROUNDS = "culver_objects_rounds_total";

    private final Lab lab;
    private final WholeCulver server;
    private final FakeS3 bucket;
    private final int daily;
    private final List<AccountId> accounts = new ArrayList<>();
    private final AtomicLong statements = new AtomicLong();

    /** Of one account on one day. */
    private record Costs(double statements, double requests, double puts) {}

    private Years(Lab lab, WholeCulver server, FakeS3 bucket) {
        this.lab = lab;
        this.server = server;
        this.bucket = bucket;
        daily = lab.size(6, 30);
    }

    static void run(Lab lab) throws IOException, InterruptedException {
        try (var bucket = new FakeS3();
                WholeCulver server = lab.server("years")) {
            bucket.settings("objects").forEach(server::set);
            Map.of(
                            "objects.delete-rows",
                            true,
                            "objects.single-copy",
                            true,
                            "objects.early-kibibytes",
                            128,
                            "objects.round",
                            "1s",
                            "objects.mebibytes-per-second",
                            10_000,
                            "expiry.junk",
                            "30d")
                    .forEach(server::set);
            server.start();
            new Years(lab, server, bucket).live();
        }
    }

    private void live() throws IOException {
        server.proxy().watch(this::count);
        for (Habit it : Habit.values()) {
            accounts.add(server.add(it.login()));
            try (ImapClient session = server.inbox(it.login())) {
                Sessions.appendTiny(session, lab.size(300, 2_000));
            }
        }
        var _ = server.run("hold add", "{'matter':'order','accounts':['held']}");
        Costs first = after(lab.size(2, 9));
        Costs third = after(lab.size(1, 23));
        Figures figures = lab.figures();
        figures.add("statements-first", first.statements);
        figures.add("statements", third.statements);
        figures.add("requests-first", first.requests);
        figures.add("requests", third.requests);
        figures.add("puts", third.puts);
        // The few days of a small run have a purge, or none.
        figures.atMost(
                "statements-growth", third.statements / first.statements, lab.isSmall() ? 3 : 1.2);
        figures.atMost("requests-growth", third.requests / first.requests, lab.isSmall() ? 3 : 1.2);
        figures.atMost("warnings", (double) server.proxy().takeCosts().warnings(), 0);
        figures.atMost(
                "failures",
                server.count("culver_sweeper_failures_total")
                        + server.count("culver_objects_failures_total"),
                0);
        figures.atMost("idle-serial-reads", idleSerialReads(), 0);
        verify();
    }

    private void count(CqlProxy.Request it) {
        if (!OF_NODES.contains(it.table())
                && !(it.table().equals("parcel") && it.frame().contains(NO_ACCOUNT))) {
            statements.incrementAndGet();
        }
    }

    private Costs after(int months) throws IOException {
        for (int month = 0; month < months; month++) {
            month();
        }
        var mail = new BenchmarkMail(MailMixture.chosen());
        days(lab.size(3, 21), mail);
        bucket.takeRequests();
        statements.set(0);
        double rounds = server.count(ROUNDS);
        int days = lab.size(4, 14);
        days(days, mail);
        // The round runs each second instead of four times a day, and reads one row for each
        // account.
        double surplus = (server.count(ROUNDS) - rounds - 4 * days) * accounts.size();
        List<String> requests = bucket.takeRequests();
        double each = (double) days * accounts.size();
        return new Costs(
                (statements.get() - surplus) / each,
                requests.size() / each,
                requests.stream().filter(it -> it.startsWith("PUT")).count() / each);
    }

    private void month() throws IOException {
        for (Habit it : Habit.values()) {
            try (ImapClient session = server.inbox(it.login())) {
                Sessions.appendTiny(session, 30 * daily);
                it.sortOut(session, 30 * daily);
                Sessions.checkpoint(session);
            }
        }
        pass(Duration.ofDays(30));
        lab.cassandra().flush("years");
    }

    private void days(int count, BenchmarkMail mail) throws IOException {
        for (int day = 0; day < count; day++) {
            for (Habit it : Habit.values()) {
                it.liveOneDay(server, mail.messages(daily));
            }
            pass(Duration.ofDays(1));
        }
    }

    /** Waits for two ends of the round, as the first pass may have begun before the jump. */
    private void pass(Duration time) throws IOException {
        lab.clock().jump(time.plusMinutes(1));
        double rounds = server.count(ROUNDS);
        accounts.forEach(server::sweep);
        accounts.forEach(it -> Indexes.awaitPurge(server, it));
        Lab.await(() -> server.count(ROUNDS) >= rounds + 2);
    }

    /** The least of three rounds, as an upload may still be running. */
    private double idleSerialReads() {
        accounts.forEach(server::sweep);
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            server.proxy().takeCosts();
            accounts.forEach(server::sweep);
            least = Math.min(least, server.proxy().takeCosts().serialReads());
        }
        return (double) least;
    }

    private void verify() {
        for (Habit it : Habit.values()) {
            var result =
                    new OperationsClient(server.channel())
                            .run(
                                    new VerifyAccounts(
                                            Optional.of(new LoginName(it.login())), false, true));
            result.examples().forEach(difference -> lab.figures().fail(difference.toString()));
        }
    }
}
