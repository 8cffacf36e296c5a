package io.culver.mailbox;

import static io.culver.mailbox.limits.CheckpointLimits.BETWEEN_RECENT_MARKS;

import io.culver.accounts.AccountEnvironment;
import io.culver.accounts.AccountService;
import io.culver.accounts.hosting.StandardQuotas;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.DialoguesGrpcService;
import io.culver.mailbox.grpc.GrantCheck;
import io.culver.mailbox.grpc.MisroutedCalls;
import io.culver.mailbox.grpc.OriginInterceptor;
import io.culver.mailbox.grpc.SweepingGrpcService;
import io.culver.mailbox.grpc.WorkInterceptor;
import io.culver.mailbox.handover.AccountsInUse;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.ingest.FileChunks;
import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.AccountRetention;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.owner.DeletionGuard;
import io.culver.mailbox.owner.Gaps;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.search.CopyPurges;
import io.culver.mailbox.search.IndexCopies;
import io.culver.mailbox.search.IndexFiles;
import io.culver.mailbox.search.PurgeDelay;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.standing.DirectoryReview;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLogLifecycle;
import io.culver.mailbox.upkeep.AccountRemoval;
import io.culver.mailbox.upkeep.SweepRounds;
import io.culver.mailbox.watch.Announcements;
import io.culver.mailbox.watch.DialogueFollowers;
import io.culver.mailbox.watch.Watches;
import io.culver.model.Release;
import io.culver.proto.dialogue.DialogueRules;
import io.culver.runtime.Waits;
import io.culver.runtime.schedule.Step;
import io.culver.storage.FileScrub;
import io.culver.storage.StoreLayout;
import io.culver.storage.codec.MasterKeys;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/**
 * The core of a mailbox node: creates and owns all that front ends need between the store and gRPC.
 * Servers must run calls on {@link #threads}.
 */
public final class MailboxService implements AutoCloseable {
    /** The unit in which watches and announcements count time. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private final MailboxServiceConfig config;
    private final NodeEnvironment node;
    private final CoreHooks hooks = new CoreHooks();
    private final StoreCopy copy;
    private final Heartbeat heartbeat;
    private final StandardQuotas quotas;
    private final AccountOwners owners;
    private final Watches watches;
    private final DialogueFollowers dialogues;
    private final Runnable unfollowPeers;
    private final AccountService accounts;
    private final MailParts mail;
    private final GuardedServices services;
    private volatile boolean skips;

    /**
     * Creates the core. No account is loaded yet.
     *
     * @param rows closed by the caller, after this service
     * @param identities other systems that authenticate users; closed likewise
     */
    public MailboxService(
            MailboxServiceConfig config,
            Store rows,
            Optional<? extends OutsideContents> outside,
            TextSearch textSearch,
            IdentitySources identities,
            NodeEnvironment node) {
        this.config = config;
        this.node = node;
        Store store = outside.map(OutsideContents::store).orElse(rows);
        ContentDeleter deleter = new DeleteContents(store.messages(), store.blobs());
        var files =
                new IndexFiles(
                        new FileChunks(store.blobs(), threads()),
                        outside.map(OutsideContents::files));
        var indexCopies =
                new IndexCopies(
                        store.indexManifests(),
                        files,
                        textSearch::forget,
                        node.clock(),
                        node.random());

        copy = StoreCopy.of(store, node.clock());
        heartbeat = new Heartbeat(store.accounts().registry(), node.clock());
        heartbeat.readClocks();
        quotas = new StandardQuotas(store.accounts().registry(), node.clock());
        owners = newOwners(store, outside.map(it -> it.deleting(deleter)).orElse(deleter));
        owners.guard().pauseWhile(copy::mayLackHolds);
        var delay = new PurgeDelay(config.indexPurge(), store.retentions());
        sweepWith(
                new CopyPurges(
                        indexCopies,
                        outside.map(OutsideContents::files),
                        textSearch,
                        delay::of,
                        node.clock()));
        watches = new Watches(owners, node.workload().inBackground(threads()), node.meters());
        dialogues = DialogueFollowers.of(new DialogueRules(node.clock()));
        unfollowPeers = node.peers().follow(dialogues.rules());
        accounts = newAccounts(store, identities, indexCopies);
        mail = MailParts.of(node, store, accounts, owners, textSearch, indexCopies, config);

        var all = new ArrayList<>(mail.services(node, config, accounts, watches, hooks));
        all.addAll(accounts.forNodes());
        all.add(
                new SweepingGrpcService(
                        hooks::sweep,
                        hooks::resume,
                        config.sweptPerSecond() > 0,
                        outside.isPresent(),
                        rows.encryption().map(Encryption::masterKeys).orElse(MasterKeys.NONE)));
        all.add(new DialoguesGrpcService(dialogues));
        services = new GuardedServices(all, checks(), node.peers(), node.meters());
        removal().finishInterrupted();
        startRounds();
    }

    private void sweepWith(CopyPurges purges) {
        owners.losses().reportBy(purges::dueLoss);
        AccountRetention retention = owners.retention();
        hooks.onSweep(account ->
                retention.sweep(account, (lost, isNew) -> purges.advance(account, lost, isNew)));
    }

    private List<ServerInterceptor> checks() {
        return List.of(
                new WorkInterceptor(node.workload()),
                new MisroutedCalls(node.peers(), node.meters()),
                new OriginInterceptor(accounts.grants()),
                new GrantCheck(accounts.grants(), node.clock(), node.meters()));
    }

    private AccountOwners newOwners(Store store, ContentDeleter deleter) {
        var environment =
                new OwnerEnvironment(
                        store.accountLog(),
                        store.snapshots(),
                        store.retentions(),
                        DeletionGuard.of(store),
                        deleter,
                        node.clock(),
                        node.random(),
                        Waits::pause,
                        threads(),
                        new OwnerMetrics(node.meters(), node.tracer()),
                        config.retention(),
                        LogBounds.STANDARD,
                        config.standardQuota());
        return new AccountOwners(
                environment.serving(
                        it -> config.standardQuota().with(quotas.of(it)),
                        hooks.asReceiver(),
                        gaps(store)),
                config.accountHeap());
    }

    private Gaps gaps(Store store) {
        return new Gaps(
                this::skippingBy,
                (account, state) ->
                        new AccountUidls(store.uidls(), owners).keepAcrossRenewal(account, state));
    }

    private AccountService newAccounts(
            Store store, IdentitySources identities, IndexCopies indexCopies) {
        var service =
                new AccountService(
                        config.accounts(),
                        store.accounts(),
                        identities,
                        new AccountLogLifecycle(
                                store.accountLog(), owners, indexCopies::forget, threads()),
                        new AccountEnvironment(
                                watches.sessions(),
                                node.peers().throttles(),
                                quotas,
                                threads(),
                                node.streaming(),
                                node.clock(),
                                node.random(),
                                node.meters()));
        service.upgradeEndsWhen(() -> !store.marks().release().isBefore(Release.V0_8));
        service.accounts().intents().storedIn(store.layout().get().kind());
        return service;
    }

    private void startRounds() {
        Rounds rounds = node.rounds();
        var announcements = Announcements.begin(owners, node.peers(), threads());
        node.peers().onMove(watches::nodesChanged);
        rounds.start(Round.every(TICK, "watches", _ -> watches.tick()).firstAfter(TICK).urgent());
        rounds.start(
                Round.every(TICK, "announcements", _ -> announcements.tick())
                        .firstAfter(TICK)
                        .urgent());
        rounds.start(
                Round.every(BETWEEN_RECENT_MARKS, "recent-marks", _ -> owners.storeRecentMarks())
                        .firstAfter(BETWEEN_RECENT_MARKS));
        Intents intents = accounts.accounts().intents();
        rounds.start(
                Round.every(IntentLimits.RENEWAL, "claims", _ -> intents.renewClaims())
                        .firstAfter(IntentLimits.RENEWAL)
                        .urgent());
        if (accounts.standings().followDirectory()) {
            rounds.start(
                    new DirectoryReview(
                                    accounts.standings(),
                                    accounts.recipients().holders()::note,
                                    copy::isHeld)
                            .round());
        }
        for (AccountService.Periodic it : accounts.periodicWork()) {
            rounds.start(
                    Round.every(it.period(), it.name(), _ -> it.work().run())
                            .firstAfter(it.first()));
        }
    }

    /**
     * Lets accounts skip their numbers after gaps in the heartbeat, unless the store is in memory
     * and so has no snapshots. To be called before a node serves that will start its heartbeat.
     */
    public void skipAfterGaps() {
        if (mail.store().layout().get().kind() != StoreLayout.Kind.MEMORY) {
            heartbeat.afterGap(owners::evictAll); // they may be ahead of the store
            skips = true;
        }
    }

    /** The heartbeat after whose gaps numbers are skipped. A standby skips none. */
    public Optional<Heartbeat> skippingBy() {
        return skips && !copy.isHeld() ? Optional.of(heartbeat) : Optional.empty();
    }

    /** The store's age after its last gap, also at a site that does not serve; zero for none. */
    public long lastGap() {
        return skips ? heartbeat.gap().age() : 0;
    }

    /** Begins to renew the store's heartbeat. To be called once. */
    public void startHeartbeat() {
        node.rounds().start(Round.every(HeartbeatLimits.PERIOD, "heartbeat", this::beat).urgent());
    }

    private void beat(Pass pass) {
        pass.nextAfter(HeartbeatLimits.RETRY); // if it fails
        heartbeat.renew();
        pass.nextAfter(HeartbeatLimits.PERIOD);
    }

    /**
     * Begins to delete what is beyond the retention. To be called once, when all hooks are added.
     */
    public void startSweeping() {
        mail.store().disk().scrub().ifPresent(it -> node.rounds().start(scrubbing(it)));
        if (config.sweptPerSecond() > 0) {

            var sweeps =
                    new SweepRounds(
                            accounts.store().directory(),
                            hooks::sweep,
                            removal(),
                            node.peers(),
                            node.clock(),
                            Duration.ofSeconds(1).dividedBy(config.sweptPerSecond()),
                            node.meters());
            node.rounds().start(sweeps.round());
        }
    }

    private Round scrubbing(FileScrub scrub) {
        Consumer<Pass> work =
                pass -> {
                    pass.nextAfter(RetentionLimits.SCRUB_RETRY); // if it fails
                    Step.elsewhere(() -> scrub.runIfDue(node.clock().instant()));
                    pass.nextAfter(RetentionLimits.SCRUB_CHECK);
                };
        return Round.every(RetentionLimits.SCRUB_RETRY, "scrub", work);
    }

    public AccountRemoval removal() {
        Store store = mail.store();
        return new AccountRemoval(
                store.retentions(),
                store.uidls(),
                store.expiries(),
                store.positions().shared(),
                accounts.accounts().deletion(),
                owners,
                mail.indexCopies());
    }

    public MailboxServiceConfig config() {
        return config;
    }

    public NodeEnvironment node() {
        return node;
    }

    public AccountService accounts() {
        return accounts;
    }

    public MailParts mail() {
        return mail;
    }

    public Watches watches() {
        return watches;
    }

    public DialogueFollowers dialogues() {
        return dialogues;
    }

    public CoreHooks hooks() {
        return hooks;
    }

    public Heartbeat heartbeat() {
        return heartbeat;
    }

    public StoreCopy copy() {
        return copy;
    }

    public StoredSecrets secrets() {
        return new StoredSecrets(config.accounts().credentialKeys());
    }

    /** The gRPC services for front ends and the search service. */
    public List<ServerServiceDefinition> services() {
        return services.forNodes();
    }

    /**
     * The services of {@link #services} and these for the operator's commands, protected by a
     * token.
     */
    public List<ServerServiceDefinition> administrationServices(
            AdministrationToken token, List<BindableService> commands) {
        return services.forOperators(token, commands);
    }

    /** Gives a service that checks its callers itself the errors and metrics of the others. */
    public ServerServiceDefinition serving(ServerServiceDefinition operations) {
        return services.asOperators(operations);
    }

    /** Gives a service the checks of those in {@link #services}. */
    public ServerServiceDefinition guarded(ServerServiceDefinition service) {
        return services.forNodes(service);
    }

    /** The accounts that other nodes take over from this one. To be called once. */
    public AccountsInUse accountsInUse() {
        return new AccountsInUse(owners, threads());
    }

    /** The threads on which servers must run calls, as calls block. */
    public ExecutorService threads() {
        return node.threads().calls();
    }

    /**
     * Asks front ends that watch accounts here to use another node. To be called before the node
     * stops.
     */
    public void leave() {
        watches.leave();
        dialogues.leave();
    }

    /**
     * Finishes running requests, and writes checkpoints as far as time allows. To be called once
     * the servers accept no more calls.
     */
    @Override
    public void close() {
        unfollowPeers.run();
        node.threads().stopBackgroundWork();
        owners.close();
        accounts.close();
        node.threads().close();
    }
}
