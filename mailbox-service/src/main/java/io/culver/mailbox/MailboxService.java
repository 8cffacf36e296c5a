package io.culver.mailbox;

import io.culver.accounts.AccountEnvironment;
import io.culver.accounts.AccountService;
import io.culver.accounts.domains.StandardQuotas;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.event.EventEnvironment;
import io.culver.mailbox.event.Feeds;
import io.culver.mailbox.event.Receivers;
import io.culver.mailbox.expiry.MailExpiry;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.DialoguesGrpcService;
import io.culver.mailbox.grpc.GrantCheck;
import io.culver.mailbox.grpc.IndexesGrpcService;
import io.culver.mailbox.grpc.MisroutedCalls;
import io.culver.mailbox.grpc.OriginInterceptor;
import io.culver.mailbox.grpc.SearchAdministrationGrpcService;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.grpc.SweepingGrpcService;
import io.culver.mailbox.grpc.WorkInterceptor;
import io.culver.mailbox.handover.AccountsInUse;
import io.culver.mailbox.objects.ObjectStorage;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.peer.Capability;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.restore.StoreStart;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.spam.SpamLearning;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLogLifecycle;
import io.culver.mailbox.upkeep.AccountRemoval;
import io.culver.mailbox.upkeep.SweepRounds;
import io.culver.mailbox.watch.Announcements;
import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.mailbox.watch.Watches;
import io.culver.mailbox.work.Step;
import io.culver.mailbox.work.Workload;
import io.culver.model.AccountId;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.proto.routing.Nodes;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Tracer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Creates and owns all objects between the store and the gRPC services. Servers must run calls on
 * {@link #threads}.
 */
public final class MailboxService implements AutoCloseable {
    private final NodeThreads threads = new NodeThreads();
    private final StandardQuotas quotas;
    private final AccountOwners owners;
    private final Optional<ObjectStorage> objects;
    private final Optional<SpamLearning> learning;
    private final Feeds events;
    private final MailExpiry expiry;
    private final Watches watches;
    private final DialogueFollowers dialogues;
    private final Runnable unfollowPeers;
    private final AccountService accounts;
    private final Function<Nodes, BindableService> searchAdministration;
    private final GuardedServices services;
    private final List<Object> parts = new ArrayList<>();

    /** They need the owners, which notify them. */
    private volatile LogReceiver receivers = LogReceiver.NONE;

    /**
     * Creates the service. No account is loaded yet.
     *
     * @param store closed by the caller, after this service
     * @param random for ids, salts and keys; must be cryptographically secure
     */
    public MailboxService(
            MailboxServiceConfig config,
            Store store,
            TextSearch textSearch,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters,
            Tracer tracer) {
        this(
                config,
                store,
                textSearch,
                Peers.NONE,
                IdentitySources.NONE,
                clock,
                random,
                meters,
                tracer);
    }

    /**
     * Creates the service as one of several nodes.
     *
     * @param peers the other nodes, which are notified of changes to accounts that belong to them
     * @param identities other systems that authenticate users; closed by the caller, after this
     *     service
     */
    public MailboxService(
            MailboxServiceConfig config,
            Store store,
            TextSearch textSearch,
            Peers peers,
            IdentitySources identities,
            Clock clock,
            RandomGenerator random,
            MeterRegistry meters,
            Tracer tracer) {
        var node = NodeEnvironment.of(config, store, peers, threads, clock, random, meters);
        objects = node.objects();
        learning = node.spamLearning();
        quotas = new StandardQuotas(store.accounts().registry(), clock);
        owners = owners(node, new OwnerMetrics(meters, tracer));
        expiry = node.expiry(owners);
        var workload = new Workload(Runtime.getRuntime().availableProcessors(), meters);
        Executor background = workload.inBackground(threads.calls());
        watches = new Watches(owners, background, meters);
        followOtherNodes(peers);
        dialogues = DialogueFollowers.of(new DialogueRules(clock));
        unfollowPeers = peers.follow(dialogues.rules());
        var streaming = new Streaming(threads.calls());
        IndexCopies indexCopies = node.indexCopies();
        accounts = accounts(node, identities, indexCopies);
        var mail = new MailParts(node, accounts, owners, textSearch, indexCopies);
        events = startReceivers(node.events(owners, accounts, workload));
        startSweeping(node, indexCopies, background);
        var forNodes = new ArrayList<>(mail.forNodes(watches));
        forNodes.addAll(accounts.forNodes());
        forNodes.add(sweeping(config));
        forNodes.add(new DialoguesGrpcService(dialogues));
        forNodes.add(new IndexesGrpcService(indexCopies, streaming));
        var forOperators = new ArrayList<>(mail.forOperators());
        forOperators.addAll(accounts.forOperators());
        parts.addAll(accounts.parts());
        parts.addAll(mail.parts());
        parts.addAll(
                List.of(
                        config,
                        peers,
                        node.copy(),
                        node.secrets(),
                        expiry,
                        dialogues,
                        watches,
                        workload,
                        clock,
                        random,
                        meters,
                        threads.calls()));
        searchAdministration =
                nodes ->
                        new SearchAdministrationGrpcService(
                                accounts.accounts(), owners, nodes, streaming);
        services = new GuardedServices(forNodes, forOperators, checks(node, workload), meters);
    }

    private List<ServerInterceptor> checks(NodeEnvironment node, Workload workload) {
        return List.of(
                new WorkInterceptor(workload),
                new MisroutedCalls(node.peers(), node.meters()),
                new OriginInterceptor(accounts.grants()),
                new GrantCheck(accounts.grants(), node.clock(), node.meters()));
    }

    private AccountOwners owners(NodeEnvironment node, OwnerMetrics metrics) {
        Store store = node.store();
        MailboxServiceConfig config = node.config();
        var all =
                new AccountOwners(
                        new OwnerEnvironment(
                                        store.accountLog(),
                                        store.snapshots(),
                                        store.retentions(),
                                        node.deleter(),
                                        node.clock(),
                                        node.random(),
                                        time -> LockSupport.parkNanos(time.toNanos()),
                                        threads.calls(),
                                        metrics,
                                        config.retention(),
                                        LogBounds.STANDARD,
                                        config.standardQuota())
                                .withQuotas(it -> config.standardQuota().with(quotas.of(it)))
                                .with((account, entries) ->
                                        receivers.beforeCommit(account, entries)),
                        config.accountHeap());
        new StoreStart(store, all, node.copy(), threads.calls(), node.clock(), node.random()).run();
        return all;
    }

    private AccountService accounts(
            NodeEnvironment node, IdentitySources identities, IndexCopies indexCopies) {
        Store store = node.store();
        var service =
                new AccountService(
                        node.config().accounts(),
                        store.accounts(),
                        identities,
                        new AccountLogLifecycle(
                                store.accountLog(), owners, indexCopies::forget, threads.calls()),
                        new AccountEnvironment(
                                watches.sessions(),
                                node.peers().throttles(),
                                quotas,
                                threads.calls(),
                                new Streaming(threads.calls()),
                                node.clock(),
                                node.random(),
                                node.meters()));
        service.accounts()
                .guardNewForms(use -> node.peers().require(Capability.ACCOUNT_FORMS, use));
        return service;
    }

    private void followOtherNodes(Peers peers) {
        var announcements = Announcements.begin(owners, peers, threads.calls());
        peers.onMove(watches::nodesChanged);
        threads.every(Duration.ofSeconds(1), watches::tick);
        threads.every(Duration.ofSeconds(1), announcements::tick);
    }

    private Feeds startReceivers(EventEnvironment node) {
        var feeds = new Feeds(node);
        parts.addAll(List.of(feeds, new Receivers(node, feeds)));
        receivers = learning.map(it -> it.and(feeds)).orElse(feeds);
        learning.ifPresent(it ->
                it.start(owners, node.copy(), node.threads(), node.background(), node.pause()));
        return feeds;
    }

    private void resume(AccountId account, int receiver) {
        if (receiver == LogPositions.Receiver.SPAM_FILTER.number()) {
            learning.ifPresent(it -> it.resume(account));
        } else {
            events.resume(account, receiver);
        }
    }

    private SweepingGrpcService sweeping(MailboxServiceConfig config) {
        return new SweepingGrpcService(
                this::sweep, this::resume, config.sweptPerSecond() > 0, objects.isPresent());
    }

    /** Deletes what is beyond the retention, and empties Trash and Junk. */
    private boolean sweep(AccountId account) {
        boolean isSwept = owners.retention().sweep(account);
        return expiry.expireIfDue(account) > 0 || isSwept;
    }

    private void startSweeping(NodeEnvironment node, IndexCopies indexCopies, Executor background) {
        int perSecond = node.config().sweptPerSecond();
        if (perSecond > 0) {
            var rounds =
                    new SweepRounds(
                            accounts.store().directory(),
                            this::sweep,
                            new AccountRemoval(
                                    node.store().retentions(),
                                    node.store().uidls(),
                                    node.store().expiries(),
                                    accounts.accounts().deletion(),
                                    owners,
                                    indexCopies),
                            node.peers(),
                            node.clock(),
                            time -> Step.pause(0, () -> threads.pause(time)),
                            Duration.ofSeconds(1).dividedBy(perSecond),
                            node.meters());
            background.execute(rounds::run);
        }
    }

    /** The gRPC services for front ends and the search service. */
    public List<ServerServiceDefinition> services() {
        return services.forNodes();
    }

    /**
     * The services of {@link #services} and those for the operator's commands, protected by a
     * token.
     */
    public List<ServerServiceDefinition> administrationServices(AdministrationToken token) {
        return services.forOperators(token, List.of());
    }

    /**
     * As {@link #administrationServices(AdministrationToken)}, with the commands for search
     * indexes.
     *
     * @param search the nodes of the search service
     */
    public List<ServerServiceDefinition> administrationServices(
            AdministrationToken token, Nodes search) {
        return services.forOperators(token, List.of(searchAdministration.apply(search)));
    }

    /** The objects that operations work on. */
    public List<Object> parts() {
        return List.copyOf(parts);
    }

    /** Gives a service that checks its callers itself the errors and metrics of the others. */
    public ServerServiceDefinition serving(ServerServiceDefinition operations) {
        return services.asOperators(operations);
    }

    /** The accounts that other nodes take over from this one. To be called once. */
    public AccountsInUse accountsInUse() {
        return new AccountsInUse(owners, threads.calls());
    }

    /** The threads on which servers must run calls, as calls block. */
    public Executor threads() {
        return threads.calls();
    }

    /**
     * Asks front ends that watch accounts here to use another node. To be called before the node
     * stops.
     */
    public void leave() {
        watches.leave();
        dialogues.leave();
        events.leave();
    }

    /**
     * Finishes running requests, and writes checkpoints as far as time allows. To be called once
     * the servers accept no more calls.
     */
    @Override
    public void close() {
        unfollowPeers.run();
        threads.stopBackgroundWork();
        learning.ifPresent(SpamLearning::close);
        events.close();
        objects.ifPresent(ObjectStorage::close);
        owners.close();
        accounts.close();
        threads.close();
    }
}
