package io.culver.perf.service;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.Network;
import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.ReceiverAddress;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.node.feature.webhook.RemoveReceiver;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.walk.WalkTopic;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.storage.embedded.EmbeddedConfig;
import io.culver.testkit.CountedCalls;
import io.culver.testkit.net.WebhookServer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a receiver of events costs a mailbox node on the embedded store. Messages are appended one
 * by one, to a hundred accounts in turn. A working receiver gets each in a call of its own, which
 * is the dearest case.
 */
final class EventCosts {
    private static final int ACCOUNTS = 100;

    /** After one that warms the JVM up. */
    private static final int ROUNDS = 3;

    private static final ReceiverName NAME = new ReceiverName("measured");
    private static final byte[] MESSAGE =
            ("From: eve@example.com\r\nSubject: harbour\r\n\r\n"
                            + "The ferry leaves at nine.\r\n".repeat(150))
                    .getBytes(StandardCharsets.US_ASCII);

    private enum Receiver {
        NONE,
        WORKING,
        DEAD
    }

    private final LocalMailboxService node;
    private final Call<WebhookTopic> call;
    private final Semaphore received = new Semaphore(0);
    private final List<AccountId> accounts = new ArrayList<>();

    private EventCosts(LocalMailboxService node) {
        this.node = node;
        MailboxService core = node.core();
        var topic =
                WebhookTopic.of(
                        core,
                        new OutsideAddresses(List.of(Network.parse("127.0.0.1"))),
                        WalkTopic.of(core, Optional.empty()).accounts());
        call =
                new OperationDispatcher(
                                core.accounts().accounts(),
                                core.accounts().store().directory(),
                                core.node().peers(),
                                Optional.empty())
                        .call(topic, Caller.OPERATOR);
        topic.start();
        topic.rounds().forEach(core.node().rounds()::start);
        for (int i = 0; i < ACCOUNTS; i++) {
            accounts.add(node.newAccount());
            node.create(accounts.getLast(), "Mail");
        }
    }

    static void measure(Path directory, int commits, Report report) throws Exception {
        var counted = new CountedCalls();
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(directory));
                var node = new LocalMailboxService(counting(store, counted))) {
            var costs = new EventCosts(node);
            Map<Receiver, List<Double>> millis = new EnumMap<>(Receiver.class);
            for (int round = 0; round <= ROUNDS; round++) {
                for (Receiver receiver : Receiver.values()) {
                    Cost cost = costs.run(receiver, commits, counted);
                    if (round > 0) {
                        millis.computeIfAbsent(receiver, _ -> new ArrayList<>())
                                .add(cost.nanos() / 1e6 / commits);
                    }
                    if (round == ROUNDS) {
                        report.remark(
                                "Calls of the store for each commit, receiver " + word(receiver),
                                cost.callsOfEach(commits));
                    }
                }
            }
            millis.forEach((receiver, all) ->
                    report.add(
                            Report.OURS,
                            Quantity.of(
                                    "processor time for each commit, receiver " + word(receiver),
                                    Unit.MILLISECONDS),
                            Samples.of(all)));
        }
    }

    private static String word(Receiver receiver) {
        return receiver.name().toLowerCase(Locale.ROOT);
    }

    private record Cost(long nanos, Map<String, Long> calls) {
        /** Without those that fewer than one in 50 commits make. */
        String callsOfEach(int commits) {
            return calls.entrySet().stream()
                    .filter(it -> 50 * it.getValue() >= commits)
                    .map(it ->
                            String.format(
                                    Locale.ROOT,
                                    "%s %.2f",
                                    it.getKey(),
                                    (double) it.getValue() / commits))
                    .collect(Collectors.joining(", "));
        }
    }

    private Cost run(Receiver receiver, int commits, CountedCalls counted) throws Exception {
        try (var server =
                new WebhookServer((_, _) -> {
                    received.release();
                    return 204;
                })) {
            if (receiver == Receiver.WORKING) {
                server.start();
            }
            if (receiver != Receiver.NONE) {
                var address = Optional.of(new ReceiverAddress(server.address().toString()));
                new AddReceiver(NAME, Optional.empty(), List.of(), address).run(call);
            }
            append(receiver, ACCOUNTS); // meanwhile the first listing of positions ends
            counted.take();
            Map<Long, Long> before = processorNanos();
            append(receiver, commits);
            long nanos =
                    processorNanos().entrySet().stream()
                            .mapToLong(it -> it.getValue() - before.getOrDefault(it.getKey(), 0L))
                            .sum();
            var cost = new Cost(nanos, counted.take());
            new RemoveReceiver(NAME, Optional.empty()).run(call);
            return cost;
        }
    }

    private void append(Receiver receiver, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            node.append(accounts.get(i % ACCOUNTS), "Mail", List.of(MESSAGE));
            if (receiver == Receiver.WORKING && !received.tryAcquire(1, TimeUnit.MINUTES)) {
                throw new IOException("the receiver was not called");
            }
        }
    }

    /**
     * By thread, without those of the receiver. The compilers and the collector are left out, too:
     * they would hide the difference.
     */
    private static Map<Long, Long> processorNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Stream.of(threads.dumpAllThreads(false, false, 0))
                .filter(it -> !it.getThreadName().startsWith("HTTP-"))
                .collect(
                        Collectors.toMap(
                                ThreadInfo::getThreadId,
                                it -> Math.max(0, threads.getThreadCpuTime(it.getThreadId()))));
    }

    private static Store counting(Store store, CountedCalls counted) {
        AccountStore accounts = store.accounts();
        return new Store(
                counted.of(AccountLog.class, store.accountLog()),
                counted.of(SnapshotStore.class, store.snapshots()),
                counted.of(MessageStore.class, store.messages()),
                counted.of(BlobStore.class, store.blobs()),
                store.indexManifests(),
                store.parcels(),
                store.retentions(),
                store.uidls(),
                store.expiries(),
                counted.of(LogPositions.class, store.positions()),
                store.marks(),
                new AccountStore(
                        counted.of(AccountDirectory.class, accounts.directory()),
                        accounts.credentials(),
                        accounts.logins(),
                        accounts.grants(),
                        accounts.sharing(),
                        counted.of(Registry.class, accounts.registry())),
                store.disk(),
                store.backup(),
                store.lostChanges(),
                Optional.empty(),
                store.layout(),
                store.onClose());
    }
}
