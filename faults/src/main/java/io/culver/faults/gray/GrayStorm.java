package io.culver.faults.gray;

import io.culver.faults.gray.LightLoad.Attempt;
import io.culver.node.admin.cluster.CheckCluster;
import io.culver.node.admin.cluster.Health;
import io.culver.runtime.Parallel;
import io.culver.standalone.administration.AdministrationClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Makes one part sick at a time, under a light load. Each fault lasts until users are served again
 * and the verdict names the part, so a slow machine only takes longer.
 */
final class GrayStorm implements AutoCloseable {
    /** Only a cluster that does not cope takes this long, for a fault or for its recovery. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    /** The attempts in a row that show that users are served: they reach each node in each way. */
    private static final int SERVED = 72;

    /** A node is passed over within this time, so no fault is shorter. */
    static final Duration SHORTEST = Duration.ofSeconds(25);

    private static final Duration POLL = Duration.ofSeconds(1);

    private final GrayCluster cluster;
    private final Users users;
    private final Optional<Prometheus> prometheus;
    private final LightLoad load;
    private final Map<String, AdministrationClient> nodes = new TreeMap<>();
    private int mostPassedOver;

    /**
     * Adds the users, and begins the load.
     *
     * @param asked the mailbox nodes whose verdict counts
     */
    GrayStorm(GrayCluster cluster, List<String> asked, Optional<Prometheus> prometheus)
            throws IOException, InterruptedException {
        this.cluster = cluster;
        this.prometheus = prometheus;
        asked.forEach(it -> nodes.put(it, cluster.administration(it)));
        users = new Users(cluster);
        users.prepare();
        load = new LightLoad(users);
        if (awaitRecovery().isEmpty()) {
            throw new IOException(
                    "the cluster is not well before the first fault: "
                            + verdicts()
                            + load.attempts().stream()
                                    .flatMap(it -> it.failure().stream())
                                    .distinct()
                                    .limit(5)
                                    .toList());
        }
    }

    /**
     * Runs the faults, ends the load, and returns the violations.
     *
     * @param report gets a row for each fault, and a last line about the mail
     */
    List<String> runAll(List<GrayFault> faults, Duration shortest, Consumer<String> report)
            throws IOException, InterruptedException {
        List<String> violations = new ArrayList<>();
        for (GrayFault fault : faults) {
            GrayOutcome outcome = run(fault, shortest);
            report.accept(outcome.row());
            violations.addAll(outcome.violations());
        }
        load.close();
        long missing = users.missing();
        report.accept(
                "%s deliveries were acknowledged, %s are missing"
                        .formatted(users.acknowledged(), missing));
        if (missing > 0) {
            violations.add(missing + " acknowledged messages are missing");
        }
        return violations;
    }

    private GrayOutcome run(GrayFault fault, Duration shortest)
            throws IOException, InterruptedException {
        int first = load.attempts().size();
        Set<String> earlierAlerts = firing();
        Map<String, Duration> alerts = new HashMap<>();
        Optional<Duration> named = Optional.empty();
        mostPassedOver = 0;
        long begun = System.nanoTime();
        fault.inject(cluster);
        List<Health> verdicts;
        boolean isServed;
        boolean isSettled;
        do {
            pause();
            verdicts = verdicts();
            if (named.isEmpty()
                    && fault.mustBeNamed()
                    && verdicts.stream().allMatch(fault::isNamedBy)) {
                named = Optional.of(since(begun));
            }
            firing().stream()
                    .filter(it -> !earlierAlerts.contains(it))
                    .forEach(it -> alerts.putIfAbsent(it, since(begun)));
            isServed = isServed(first, it -> !fault.mayHurt(it));
            isSettled = isServed && (named.isPresent() || !fault.mustBeNamed());
        } while (isWithin(begun, shortest) || (!isSettled && isWithin(begun, PATIENCE)));
        List<Attempt> attempts = load.attempts().stream().skip(first).toList();
        Duration length = since(begun);
        fault.heal(cluster);
        Optional<Duration> recovery = awaitRecovery();
        Set<Health.Verdict> said =
                verdicts.stream().map(Health::verdict).collect(Collectors.toSet());
        return new GrayOutcome(
                fault,
                attempts,
                begun,
                length,
                isServed,
                named,
                said,
                alerts,
                mostPassedOver,
                recovery);
    }

    /**
     * Whether the last attempts of these kinds were served. The newest are left out, as they still
     * run.
     */
    private boolean isServed(int first, Predicate<Work> counts) {
        List<Attempt> judged =
                load.attempts().stream()
                        .skip(first)
                        .filter(it -> !isWithin(it.begun(), LightLoad.SLOW))
                        .toList();
        return judged.size() >= SERVED
                && judged.reversed().stream()
                        .limit(SERVED)
                        .allMatch(it -> it.isServed() || !counts.test(it.work()));
    }

    private Optional<Duration> awaitRecovery() throws IOException, InterruptedException {
        int first = load.attempts().size();
        long begun = System.nanoTime();
        Optional<Duration> recovery = Optional.empty();
        while (isWithin(begun, PATIENCE)) {
            pause();
            recovery = isWell() ? recovery.or(() -> Optional.of(since(begun))) : Optional.empty();
            if (recovery.isPresent() && isServed(first, _ -> true)) {
                return recovery;
            }
        }
        return Optional.empty();
    }

    private boolean isWell() throws IOException {
        for (String frontEnd : List.of(GrayCluster.IMAP, GrayCluster.LMTP)) {
            if (cluster.metric(frontEnd, "culver_route_weight{service=\"mailbox\"")
                    < GrayCluster.MAILBOXES.size()) {
                return false;
            }
        }
        return verdicts().stream().allMatch(it -> it.verdict() == Health.Verdict.OK);
    }

    private void pause() throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        int passedOver =
                (int)
                        cluster.metric(
                                GrayCluster.IMAP,
                                "culver_route_passed_over_nodes{service=\"mailbox\"");
        mostPassedOver = Math.max(mostPassedOver, passedOver);
    }

    private List<Health> verdicts() {
        return Parallel.map(nodes.size(), nodes.values(), it -> it.run(new CheckCluster()));
    }

    private Set<String> firing() throws IOException {
        return prometheus.isPresent() ? prometheus.get().firing() : Set.of();
    }

    private static Duration since(long time) {
        return Duration.ofNanos(System.nanoTime() - time);
    }

    private static boolean isWithin(long begun, Duration time) {
        return since(begun).compareTo(time) < 0;
    }

    @Override
    public void close() {
        load.close();
        nodes.values().forEach(AdministrationClient::close);
    }
}
