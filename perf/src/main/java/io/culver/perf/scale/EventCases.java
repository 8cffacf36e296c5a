package io.culver.perf.scale;

import io.culver.node.feature.webhook.ConfirmEvents;
import io.culver.node.feature.webhook.EventReceipt;
import io.culver.node.feature.webhook.FollowEvents;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlCosts;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.FakeRspamd;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;

/** What events add to a delivery, and how fast a stream is. */
final class EventCases {
    private static final ReceiverName PANEL = new ReceiverName("panel");

    private EventCases() {}

    /** Counts the second delivery to each account after the node's start. */
    static void features(Trial trial) throws Exception {
        int accounts = trial.accounts(500, 50);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 0, 1));
        cluster.start();
        Accounts.add(cluster, Accounts.logins(accounts));
        // The first delivery of all reserves more email ids than the first one after a start.
        trial.forEach("delivering", accounts, it -> Accounts.deliver(Accounts.login(it), cluster));
        var receiver = trial.own(new WebhookServer((_, _) -> 204).start());
        ClusterNode node = cluster.mailboxes().getFirst();
        node.stop();
        node.start();
        Accounts.awaitService(trial, cluster);
        CqlCosts plain = deliveries(trial, cluster, accounts, receiver, 0);

        node.stop();
        trial.own(new FakeS3()).settings("objects").forEach(node::set);
        node.set("spam.rspamd", trial.own(new FakeRspamd().start()).address());
        node.set("expiry.trash", "30d");
        node.set("http.private-targets", "127.0.0.1");
        node.start();
        Accounts.awaitService(trial, cluster);
        Operator operator = Operator.at(node, trial);
        operator.run("domain add", "'domain':'example.org','storage':'1G','maxAccounts':'1000000'");
        trial.forEach(
                "adding receivers",
                4,
                it ->
                        operator.run(
                                "receiver add",
                                "'name':'r%s','address':'%s'%s"
                                        .formatted(
                                                it,
                                                receiver.address(),
                                                it < 2 ? "" : ",'domain':'example.org'")));
        CqlCosts all = deliveries(trial, cluster, accounts, receiver, 4);

        Findings findings = trial.findings();
        findings.note(
                "nothing on: conditional writes for each delivery",
                (double) plain.conditionalWrites() / accounts);
        findings.note("nothing on: reads for each delivery", (double) plain.reads() / accounts);
        findings.atMost(
                "everything on: further conditional writes",
                (double) (all.conditionalWrites() - plain.conditionalWrites()) / accounts,
                2); // ADR 0072
        double reads = (double) (all.reads() - plain.reads()) / accounts;
        findings.note("everything on: further reads, with those of the node's timers", reads);
        findings.atMost("the same in whole reads", Math.rint(reads), 4);
    }

    private static CqlCosts deliveries(
            Trial trial, CulverCluster cluster, int accounts, WebhookServer receiver, int receivers)
            throws Exception {
        for (int round = 1; ; round++) {
            CqlTraffic before = cluster.proxy().traffic();
            trial.forEach(
                    "delivering",
                    accounts,
                    it -> {
                        if (!Accounts.deliver(Accounts.login(it), cluster)) {
                            throw new IOException("a delivery was refused");
                        }
                    });
            int calls = round * accounts * receivers;
            trial.await("the receivers have all events", () -> receiver.calls() >= calls);
            trial.pass(
                    "positions are stored, caches expire, and the first listings end",
                    Duration.ofSeconds(round == 1 ? 20 : 3));
            CqlCosts costs = cluster.proxy().takeCosts();
            if (round == 2) {
                trial.findings()
                        .note(
                                "statements with " + receivers + " receivers",
                                cluster.proxy().traffic().since(before).text());
                return costs;
            }
        }
    }

    static void stream(Trial trial) throws Exception {
        int accounts = trial.accounts(2_000, 200);
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 1, 1));
        cluster.start();
        ClusterNode node = cluster.mailboxes().getFirst();
        Operator operator = Operator.at(node, trial);
        Findings findings = trial.findings();
        int messages = trial.size(100_000, 10_000);
        Accounts.addFilled(trial, cluster, 1, messages);
        Accounts.add(cluster, Accounts.logins(accounts + 1).subList(1, accounts + 1));
        operator.run("receiver add", "'name':'panel'");
        try (ImapClient client = Accounts.selecting(Accounts.login(0), cluster.imap().getFirst())) {
            client.command("STORE 1:* +FLAGS.SILENT (\\Seen)").orThrow();
        }
        Duration before = node.processorTime();
        List<EventReceipt> receipts = follow(operator, messages);
        findings.atMost(
                "processor seconds for the events of "
                        + Findings.number(messages)
                        + " messages marked as read",
                (double) node.processorTime().minus(before).toMillis() / 1e3,
                5);
        operator.client()
                .run(new ConfirmEvents(PANEL, Optional.empty(), List.of(receipts.getLast())));

        trial.forEach(
                "delivering", accounts, it -> Accounts.deliver(Accounts.login(it + 1), cluster));
        trial.awaitSilence(cluster);
        cluster.proxy().delay(Duration.ofMillis(2));
        cluster.proxy().takeCosts();
        long begun = System.nanoTime();
        var _ = follow(operator, accounts);
        findings.rateAtLeast(
                "accounts a second, with 2 ms before Cassandra",
                accounts * 1e9 / (double) (System.nanoTime() - begun),
                2_000);
        CqlCosts costs = cluster.proxy().takeCosts();
        findings.atLeast("most statements under way", costs.underWay(), 32);
        findings.note("reads for each account", (double) costs.reads() / accounts);
    }

    private static List<EventReceipt> follow(Operator operator, int events) {
        List<EventReceipt> receipts = new ArrayList<>();
        var left = new AtomicInteger(events);
        try {
            operator.client()
                    .follow(
                            new FollowEvents(PANEL, Optional.empty(), Optional.empty()),
                            line -> {
                                line.receipt().ifPresent(receipts::add);
                                if (left.addAndGet(-line.events().size()) <= 0) {
                                    throw new CancellationException();
                                }
                            });
        } catch (CancellationException _) {
            // All have come.
        }
        return receipts;
    }
}
