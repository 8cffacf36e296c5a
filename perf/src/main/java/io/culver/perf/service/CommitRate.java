package io.culver.perf.service;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.model.AccountId;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Target;
import io.culver.perf.report.Unit;
import io.culver.perf.service.cassandra.DriverCommits;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.SubscribeRequest;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Compares the commit rate of the mailbox service with that of Cassandra's driver alone, which
 * executes batches of the same size on the same node.
 */
final class CommitRate {
    /** The target, as a share of the driver's rate. */
    private static final double SHARE = 0.7;

    private static final int ROUNDS = 5;
    private static final int WARM_UP_ROUNDS = 3;

    private final Duration length;
    private final LocalMailboxService service;
    private final DriverCommits driver;

    private CommitRate(Duration length, LocalMailboxService service, DriverCommits driver) {
        this.length = length;
        this.service = service;
        this.driver = driver;
    }

    /** Starts a Cassandra node, and measures with three combinations of accounts and clients. */
    static void measure(int seconds, Report report) throws Exception {
        try (var node = CassandraNode.start(NodeSetting.ofLongLife(CommitLogSync.BATCH))) {
            CassandraConfig config =
                    CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                            .withKeyspace("commit_rate", 1);
            try (Store store =
                            CassandraStore.open(
                                    config, OpenTelemetry.noop(), new SimpleMeterRegistry());
                    var service = new LocalMailboxService(store);
                    var driver = new DriverCommits(config)) {
                var rate = new CommitRate(Duration.ofSeconds(seconds), service, driver);
                rate.compare(32, 1, report);
                rate.compare(8, 16, report);
                rate.compare(1, 64, report);
            }
        }
    }

    private void compare(int accounts, int clients, Report report) throws Exception {
        List<AccountId> all = Stream.generate(service::newAccount).limit(accounts).toList();
        List<Double> ours = new ArrayList<>();
        List<Double> alone = new ArrayList<>();
        for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
            double commits = commits();
            double entries = entries();
            change(all, clients);
            commits = commits() - commits;
            int entriesPerCommit = (int) Math.max(1, Math.round((entries() - entries) / commits));
            int octets = service.lastEntrySize(all.getFirst());
            long batches = driver.commit(accounts, entriesPerCommit, octets, length);
            if (round >= WARM_UP_ROUNDS) {
                ours.add(commits / length.toSeconds());
                alone.add((double) batches / length.toSeconds());
            }
        }
        Samples driverRate = Samples.of(alone);
        Quantity quantity =
                Quantity.of(
                                "Commits to %s accounts, clients of each: %s"
                                        .formatted(accounts, clients),
                                Unit.COMMITS_PER_SECOND)
                        .withTarget(Target.atLeast(SHARE * driverRate.median()));
        report.add(Report.OURS, quantity, Samples.of(ours));
        report.add("The driver alone", quantity, driverRate);
    }

    private double commits() {
        return service.meters().get("culver_owner_commit_seconds").timer().count();
    }

    private double entries() {
        return service.meters().get("culver_owner_commit_entries").summary().totalAmount();
    }

    /** Runs all clients for one round. Each changes the subscription of its own mailbox name. */
    private void change(List<AccountId> accounts, int clients) throws Exception {
        long end = System.nanoTime() + length.toNanos();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (AccountId account : accounts) {
                for (int i = 0; i < clients; i++) {
                    String name = "of client " + i;
                    all.add(threads.submit(() -> subscribeUntil(end, account, name)));
                }
            }
            for (Future<?> it : all) {
                it.get();
            }
        }
    }

    private void subscribeUntil(long end, AccountId account, String name) {
        for (boolean isSubscribed = true; System.nanoTime() < end; isSubscribed = !isSubscribed) {
            service.mailboxes()
                    .subscribe(
                            SubscribeRequest.newBuilder()
                                    .setAccountId(IdCodec.encode(account))
                                    .setOpId(LocalMailboxService.newOp())
                                    .setName(name)
                                    .setSubscribed(isSubscribed)
                                    .build());
        }
    }
}
