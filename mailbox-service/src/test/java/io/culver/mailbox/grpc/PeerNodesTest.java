package io.culver.mailbox.grpc;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.proto.IdCodec;
import io.culver.proto.log.ChangeLine;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.StatusRequest;
import io.culver.proto.mailbox.v1.WatchRequest;
import io.culver.proto.mailbox.v1.WatchResponse;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Two nodes with one store: the second announces its changes to the first. */
class PeerNodesTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));

    private final Store store = MemoryStore.open();
    private final String name = UUID.randomUUID().toString();
    private final ManagedChannel toFirst = InProcessChannelBuilder.forName(name).build();
    private final ManagedChannel toSecond = InProcessChannelBuilder.forName(name + "2").build();
    private final MeterRegistry meters = new SimpleMeterRegistry(); // of the second node
    private MailboxService first;
    private MailboxService second;
    private Server firstServer;
    private Server secondServer;

    @BeforeEach
    void start() throws IOException {
        store.accountLog().create(ACCOUNT, Head.EMPTY);
        first = service(Peers.NONE, new SimpleMeterRegistry());
        firstServer = serve(name, first);
        second = service(new PeerNodes(Nodes.one(toFirst), _ -> false, first.threads()), meters);
        secondServer = serve(name + "2", second);
    }

    private MailboxService service(Peers peers, MeterRegistry meters) {
        return new MailboxService(
                new MailboxServiceConfig(
                        AccountsConfig.of(1).withCheapHashes(),
                        DataSize.ofMebibytes(64),
                        MailboxServiceConfig.RETENTION,
                        0,
                        MailboxServiceConfig.SCANNED_MESSAGES,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false),
                store,
                Optional.empty(),
                new SearchServiceClient(Nodes.one(toFirst)),
                IdentitySources.NONE,
                NodeEnvironment.of(
                        peers,
                        Clock.systemUTC(),
                        new SecureRandom(),
                        meters,
                        TracerProvider.noop().get("test")));
    }

    private static Server serve(String name, MailboxService service) throws IOException {
        return InProcessServerBuilder.forName(name)
                .executor(service.threads())
                .addServices(service.services())
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        toFirst.shutdownNow();
        toSecond.shutdownNow();
        firstServer.shutdownNow();
        secondServer.shutdownNow();
        second.close();
        first.close();
    }

    @Test
    void aNodeNotifiesItsWatchersOfChangesByAnotherNode() throws InterruptedException {
        create("one", toFirst);
        var events = new Events();
        var requests = ChangesGrpc.newStub(toFirst).watch(events);
        requests.onNext(subscribe());
        WatchResponse before = events.next();
        long begin = System.nanoTime();

        create("two", toSecond);

        assertTrue(events.next().getSeq() > before.getSeq());
        long took = System.nanoTime() - begin;
        assertTrue(
                took < MailboxLimits.WATCH_CHECK_INTERVAL.toNanos() / 2, "found only by polling");
    }

    @Test
    void bothNodesLogANotificationBetweenThem() {
        var logger = (Logger) LoggerFactory.getLogger(ChangeLine.LOGGER);
        var lines = new ListAppender<ILoggingEvent>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.DEBUG);
        try {
            create("one", toSecond);
            for (String step : List.of("sent to", "received from")) {
                String line =
                        "Change " + step + " another node[account=\"" + ACCOUNT + "\", change=\"";
                eventually(() ->
                        lines.list.stream()
                                .anyMatch(it ->
                                        (it.getMessage() + it.getKeyValuePairs())
                                                .startsWith(line)));
            }
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
    }

    @Test
    void announcesRecentChangesWhenANodeReturns() throws Exception {
        var peers = new LatePeers(new PeerNodes(Nodes.one(toFirst), _ -> false, Runnable::run));
        try (MailboxService late = service(peers, new SimpleMeterRegistry())) {
            Server lateServer = serve(name + "3", late);
            ManagedChannel toLate = InProcessChannelBuilder.forName(name + "3").build();
            create("one", toFirst);
            var events = new Events();
            ChangesGrpc.newStub(toFirst).watch(events).onNext(subscribe());
            WatchResponse before = events.next();
            long begin = System.nanoTime();
            create("two", toLate);

            peers.seeTheOther();

            assertTrue(events.next().getSeq() > before.getSeq());
            long took = System.nanoTime() - begin;
            assertTrue(
                    took < MailboxLimits.WATCH_CHECK_INTERVAL.toNanos() / 2,
                    "found only by polling");
            toLate.shutdownNow();
            lateServer.shutdownNow();
        }
    }

    @Test
    void asksAnotherNodeAboutItsRoundsAndToSweep() {
        create("one", toFirst);
        var peers = new PeerNodes(Nodes.one(toFirst), _ -> false, Runnable::run);
        assertTrue(peers.sweepShare().leftOut().test(ACCOUNT), "its rounds are turned off");
        assertFalse(peers.sweep(ACCOUNT), "nothing is due");

        firstServer.shutdownNow();
        assertEquals(MailError.UNAVAILABLE, RunningService.refusal(() -> peers.sweep(ACCOUNT)));
    }

    @Test
    void aNodeThatDoesNotOwnTheAccountReturnsAllChanges() {
        for (int i = 0; i < 20; i++) {
            ManagedChannel one = i % 2 == 0 ? toFirst : toSecond;
            ManagedChannel other = i % 2 == 0 ? toSecond : toFirst;
            create("box" + i, one);
            assertEquals(0, status("box" + i, other));
        }
    }

    @Test
    void countsMisroutedCalls() {
        create("one", toFirst);
        assertEquals(0, meters.get("culver_route_strays_total").counter().count());
        create("two", toSecond);
        assertEquals(0, status("two", toSecond));
        assertEquals(2, meters.get("culver_route_strays_total").counter().count());
    }

    @Test
    void aLeavingNodeSendsItsWatchersToAnother() throws InterruptedException {
        create("one", toFirst);
        var events = new Events();
        ChangesGrpc.newStub(toFirst).watch(events).onNext(subscribe());
        WatchResponse known = events.next();
        assertFalse(known.getMoved());

        first.leave();

        assertTrue(events.next().getMoved());
        var late = new Events();
        // The notice of a change that the watcher does not know might come first.
        ChangesGrpc.newStub(toFirst).watch(late).onNext(subscribeSince(known.getSeq()));
        assertTrue(late.next().getMoved(), "later watchers are sent to the other node, too");
    }

    private static WatchRequest subscribe() {
        return subscribeSince(0);
    }

    private static WatchRequest subscribeSince(long seq) {
        return WatchRequest.newBuilder()
                .setSubscribe(
                        WatchRequest.Subscribe.newBuilder()
                                .setAccountId(IdCodec.encode(ACCOUNT))
                                .setSince(seq))
                .build();
    }

    private static void create(String mailbox, ManagedChannel node) {
        MailboxesGrpc.newBlockingStub(node)
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(IdCodec.encode(ACCOUNT))
                                .setOpId(IdCodec.encode(new OpId(UUID.randomUUID())))
                                .setName(mailbox)
                                .build());
    }

    private static long status(String mailbox, ManagedChannel node) {
        return MailboxesGrpc.newBlockingStub(node)
                .status(
                        StatusRequest.newBuilder()
                                .setAccountId(IdCodec.encode(ACCOUNT))
                                .setName(mailbox)
                                .build())
                .getStatus()
                .getMessages();
    }

    /** Assigns every account to this node until {@link #seeTheOther} is called. */
    private static final class LatePeers implements Peers {
        private final Peers seen;
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
        private volatile boolean isSeen;

        LatePeers(Peers seen) {
            this.seen = seen;
        }

        void seeTheOther() {
            isSeen = true;
            listeners.forEach(Runnable::run);
        }

        @Override
        public boolean belongsElsewhere(AccountId account) {
            return isSeen && seen.belongsElsewhere(account);
        }

        @Override
        public void announce(AccountId account, ModSeq seq) {
            seen.announce(account, seq);
        }

        @Override
        public boolean sweep(AccountId account) {
            throw new IllegalStateException("no rounds run here");
        }

        @Override
        public void onMove(Runnable listener) {
            listeners.add(listener);
        }
    }

    /** The events that a front end would receive. */
    private static final class Events implements StreamObserver<WatchResponse> {
        private final BlockingQueue<WatchResponse> events = new LinkedBlockingQueue<>();

        WatchResponse next() throws InterruptedException {
            @Nullable WatchResponse next = events.poll(60, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("no event arrived");
            }
            return next;
        }

        @Override
        public void onNext(WatchResponse event) {
            events.add(event);
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
