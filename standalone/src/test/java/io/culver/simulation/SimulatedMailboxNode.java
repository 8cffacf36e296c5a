package io.culver.simulation;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.contents.ActiveFilter;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.contents.DuplicateContents;
import io.culver.mailbox.contents.FetchRows;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.grpc.ChangesGrpcService;
import io.culver.mailbox.grpc.MailboxesGrpcService;
import io.culver.mailbox.grpc.MessagesGrpcService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.search.OrderMessages;
import io.culver.mailbox.search.SearchMessages;
import io.culver.mailbox.search.SortKeys;
import io.culver.mailbox.search.TextAnswers;
import io.culver.mailbox.search.TextScan;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.sharing.Guests;
import io.culver.mailbox.sharing.SharedListing;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.watch.Announcements;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.mailbox.watch.Watches;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.proto.ErrorInterceptor;
import io.culver.simulation.disk.StoreLink;
import io.culver.simulation.net.SerialExecutor;
import io.culver.simulation.time.Scheduler;
import io.culver.simulation.time.SimulatedProcess;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** One run of a mailbox node, with the real owners, use cases and services on simulated threads. */
final class SimulatedMailboxNode implements AutoCloseable {
    private static final AtomicLong NAMES = new AtomicLong();

    /**
     * Effectively never: idle timeouts of gRPC use the real clock, which would make runs differ.
     */
    private static final Duration NEVER_IDLE = Duration.ofDays(365);

    private static final DataSize HEAP = DataSize.ofMebibytes(64);

    private static final Duration EVICTION_PAUSE = Duration.ofMillis(200);

    private final SimulatedProcess process;
    private final StoreLink link;
    private final AccountOwners owners;
    private final Store store;
    private final NewMailNotices notices;
    private final DuplicateContents duplicates;
    private final Watches watches;
    private final Announcements announcements;
    private final Server server;
    private final ManagedChannel channel;

    SimulatedMailboxNode(
            Scheduler scheduler,
            SimulatedProcess process,
            StoreLink link,
            Store store,
            Peers peers,
            NodeSettings settings) {
        this.process = process;
        this.link = link;
        this.store = store;
        this.notices = new NewMailNotices(new NoTextSearch()::advance, new SerialExecutor(process));
        ScheduledExecutorService threads = process.threads();
        owners =
                new AccountOwners(
                        new OwnerEnvironment(
                                store.accountLog(),
                                store.snapshots(),
                                store.retentions(),
                                DeletionGuard.of(store),
                                new DeleteContents(store.messages(), store.blobs()),
                                scheduler.clock(),
                                scheduler.random(),
                                scheduler::sleep,
                                threads,
                                new OwnerMetrics(
                                        new SimpleMeterRegistry(),
                                        TracerProvider.noop().get("test")),
                                settings.retention(),
                                settings.bounds(),
                                settings.quota()),
                        settings.evicts() ? new DataSize(1) : HEAP);
        duplicates = duplicates(scheduler, threads);
        watches = new Watches(owners, threads, new SimpleMeterRegistry());
        peers.onMove(watches::nodesChanged);
        announcements = Announcements.begin(owners, peers, threads);
        String name = "simulated-" + NAMES.incrementAndGet();
        var errors = new ErrorInterceptor(scheduler::fail, _ -> {});
        var builder =
                InProcessServerBuilder.forName(name)
                        .executor(threads)
                        .scheduledExecutorService(threads);
        for (BindableService it : services(scheduler, threads)) {
            builder.addService(ServerInterceptors.intercept(it, errors));
        }
        try {
            server = builder.build().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        channel =
                InProcessChannelBuilder.forName(name)
                        .executor(threads)
                        .scheduledExecutorService(threads)
                        .idleTimeout(NEVER_IDLE.toDays(), TimeUnit.DAYS)
                        .build();
    }

    private List<BindableService> services(Scheduler scheduler, ScheduledExecutorService threads) {
        var streaming = new Streaming(threads);
        var damages = new DamagedContents(new SimpleMeterRegistry());
        var describe = new DescribeContents(store.messages(), threads, damages);
        var scan = new TextScan(store, damages, 0, scheduler.clock(), () -> false);
        var search = new SearchMessages(owners, new TextAnswers(owners, new NoTextSearch(), scan));
        var keys = new SortKeys(describe, store, HEAP, threads);
        var messages =
                new MessagesGrpcService.UseCases(
                        new AppendMessages(
                                owners,
                                store,
                                notices,
                                scheduler.clock(),
                                scheduler.random(),
                                threads,
                                false),
                        new ActiveFilter(
                                owners,
                                new StoredGlobalScripts(
                                        store.indexManifests(),
                                        scheduler.clock(),
                                        scheduler.random()),
                                scheduler.clock()),
                        new FetchRows(owners),
                        describe,
                        new ReadContents(store, threads, damages),
                        search,
                        new OrderMessages(search, keys));
        var guests = new Guests(new Groups(store.accounts()));
        return List.of(
                new AcceptAnyPassword(),
                new MailboxesGrpcService(
                        owners,
                        new AclIdentifiers(store.accounts(), threads),
                        new SharedListing(owners, guests, _ -> false, threads)),
                new MessagesGrpcService(owners, guests, messages, streaming),
                new ChangesGrpcService(owners, guests, watches, (_, _) -> false, threads));
    }

    /**
     * @param ids generates operation ids
     */
    RestoreMail pastMail(RandomGenerator ids) {
        return new RestoreMail(owners, store.messages(), duplicates::of, notices, ids);
    }

    AccountOwners owners() {
        return owners;
    }

    SimulatedProcess process() {
        return process;
    }

    StoreLink link() {
        return link;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Regularly checks for changes that no event announced. */
    void checkForChangesRegularly(Scheduler scheduler, BooleanSupplier isOver) {
        process.spawn(() -> {
            while (!isOver.getAsBoolean()) {
                scheduler.sleep(Duration.ofSeconds(1));
                watches.tick();
                announcements.tick();
            }
        });
    }

    /** Uses another account again and again, so that appends are often decided on an outline. */
    void evictRegularly(Scheduler scheduler, BooleanSupplier isOver) {
        process.spawn(() -> {
            try {
                while (!isOver.getAsBoolean()) {
                    var _ = owners.owner(new AccountId(new UUID(0, 0)));
                    scheduler.sleep(scheduler.randomTime(EVICTION_PAUSE));
                }
            } catch (MailException _) {
                // The node is stopping.
            }
        });
    }

    /** Asks all watchers to connect to another node. */
    void leave() {
        watches.leave();
    }

    /** Finishes running operations and writes checkpoints. Runs in a thread of the node. */
    void finish() {
        owners.close();
    }

    /** Releases resources after the run. */
    @Override
    public void close() {
        process.kill();
        channel.shutdownNow();
        server.shutdownNow();
    }

    /** Stands for a search service that is unavailable. */
    private static final class NoTextSearch implements TextSearch {
        @Override
        public Answer query(
                AccountId account,
                List<SearchCriteria> criteria,
                ModSeq minSeq,
                Duration patience,
                Supplier<Optional<TextSearch.Answer>> scan) {
            throw new MailException(MailError.UNAVAILABLE, "No search service");
        }

        @Override
        public void advance(AccountId account, ModSeq seq) {}
    }

    private DuplicateContents duplicates(Scheduler scheduler, ScheduledExecutorService threads) {
        return new DuplicateContents(
                new ReadContents(store, threads, new DamagedContents(new SimpleMeterRegistry())),
                new AppendMessages(
                        owners,
                        store,
                        notices,
                        scheduler.clock(),
                        scheduler.random(),
                        threads,
                        false));
    }
}
