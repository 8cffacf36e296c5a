package io.culver.node;

import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.store.Store;
import io.culver.node.admin.account.AccountTopic;
import io.culver.node.admin.account.PasswordTopic;
import io.culver.node.admin.account.SettingsTopic;
import io.culver.node.admin.attention.AttentionTopic;
import io.culver.node.admin.cluster.ClusterTopic;
import io.culver.node.admin.cluster.HealthCheck;
import io.culver.node.admin.cluster.Upgrade;
import io.culver.node.admin.dialogue.DialogueTopic;
import io.culver.node.admin.direct.DirectTopic;
import io.culver.node.admin.domain.DomainTopic;
import io.culver.node.admin.encryption.EncryptionTopic;
import io.culver.node.admin.expiry.ExpiryTopic;
import io.culver.node.admin.figures.FiguresTopic;
import io.culver.node.admin.group.GroupTopic;
import io.culver.node.admin.keys.KeyTopic;
import io.culver.node.admin.lastbackup.LastBackupTopic;
import io.culver.node.admin.listing.ListingTopic;
import io.culver.node.admin.login.LoginTopic;
import io.culver.node.admin.mailbox.MailboxTopic;
import io.culver.node.admin.recipient.RecipientTopic;
import io.culver.node.admin.safety.AccessSetting;
import io.culver.node.admin.sieve.SieveTopic;
import io.culver.node.admin.upkeep.UpkeepTopic;
import io.culver.node.feature.backup.BackupTopic;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.backup.StoreStart;
import io.culver.node.feature.bucket.BucketTopic;
import io.culver.node.feature.bucket.ObjectStorage;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.hold.HoldTopic;
import io.culver.node.feature.hold.evidence.EvidenceTopic;
import io.culver.node.feature.jmap.JmapTopic;
import io.culver.node.feature.notice.NoticeTopic;
import io.culver.node.feature.past.PastTopic;
import io.culver.node.feature.spam.SpamTopic;
import io.culver.node.feature.standby.StandbyTopic;
import io.culver.node.feature.standby.primary.StandbyHolds;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.feature.takeover.TakeOverTopic;
import io.culver.node.feature.transfer.TransferTopic;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.SupportConsent;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AuditTopic;
import io.culver.node.frame.file.FileTopic;
import io.culver.node.frame.grpc.ExportedMessages;
import io.culver.node.frame.grpc.OperationsGrpcService;
import io.culver.node.frame.record.DeclaredRows;
import io.culver.node.frame.task.TaskTopic;
import io.culver.node.frame.walk.WalkTopic;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/** A mailbox node: the core, and the topics around it. ADR 0068 */
public final class MailboxNode implements AutoCloseable {
    /** All topics. A topic that others need is a field of the node; any other is created here. */
    static final List<Listed<?>> TOPICS =
            List.of(
                    topic(Commands.none(), it -> it.backups),
                    topic(Commands.none(), it -> it.takeOver),
                    topic(Commands.none(), it -> it.walks),
                    topic(BucketTopic.COMMANDS, it -> it.objects),
                    topic(WebhookTopic.COMMANDS, it -> it.events),
                    topic(AuditTopic.COMMANDS, it -> it.history),
                    topic(AccessTopic.COMMANDS, it -> it.access),
                    topic(FileTopic.COMMANDS, it -> it.files),
                    topic(TaskTopic.COMMANDS, it -> it.tasks),
                    topic(PastTopic.COMMANDS, it -> it.past),
                    topic(ExpiryTopic.COMMANDS, it -> it.expiry),
                    topic(ListingTopic.COMMANDS, it -> it.listing),
                    topic(TransferTopic.COMMANDS, it -> it.transfers),
                    topic(StandbyTopic.COMMANDS, it -> it.sites),
                    topic(HoldTopic.COMMANDS, it -> it.holds),
                    topic(EvidenceTopic.COMMANDS, MailboxNode::newEvidenceTopic),
                    topic(AccountTopic.COMMANDS, MailboxNode::newAccountTopic),
                    topic(PasswordTopic.COMMANDS, MailboxNode::newPasswordTopic),
                    topic(SettingsTopic.COMMANDS, MailboxNode::newSettingsTopic),
                    topic(DomainTopic.COMMANDS, it -> it.domains),
                    topic(AttentionTopic.COMMANDS, it -> AttentionTopic.of(it.core)),
                    topic(
                            Commands.none(),
                            it ->
                                    new NoticeTopic(
                                            it.core, it.past.timelines(), it.settings.notices())),
                    topic(
                            Commands.none(),
                            it ->
                                    JmapTopic.of(
                                            it.core,
                                            it.files.files(),
                                            it.settings.relay(),
                                            it.settings.outside(),
                                            it.settings.pushContact(),
                                            it.walks.accounts().jobs(),
                                            it.history.trail())),
                    topic(RecipientTopic.COMMANDS, it -> new RecipientTopic(it.core, it.sites)),
                    topic(GroupTopic.COMMANDS, it -> it.groups),
                    topic(LoginTopic.COMMANDS, it -> LoginTopic.of(it.core, it.access)),
                    topic(
                            MailboxTopic.COMMANDS,
                            it -> MailboxTopic.of(it.core, it.access, it.history.trail())),
                    topic(SieveTopic.COMMANDS, MailboxNode::newSieveTopic),
                    topic(UpkeepTopic.COMMANDS, MailboxNode::newUpkeepTopic),
                    topic(DialogueTopic.COMMANDS, it -> new DialogueTopic(it.core.dialogues())),
                    topic(KeyTopic.COMMANDS, it -> it.keys),
                    topic(EncryptionTopic.COMMANDS, it -> it.encryption),
                    topic(ClusterTopic.COMMANDS, MailboxNode::cluster),
                    topic(FiguresTopic.COMMANDS, it -> it.figures),
                    topic(Commands.none(), it -> LastBackupTopic.of(it.core)),
                    topic(Commands.none(), it -> SpamTopic.of(it.core, it.settings.spamFilter())),
                    topic(Commands.none(), it -> DirectTopic.of(it.core, it.backups::backUp)));

    /** The operations of a topic, and how a node gets the topic. */
    record Listed<T extends Topic>(Commands<T> commands, Function<MailboxNode, T> factory) {
        void addTo(MailboxNode node) {
            node.add(commands, factory.apply(node));
        }
    }

    private final NodeSettings settings;
    private final Surroundings process;
    private final MailboxService core;
    private final OperationDispatcher dispatcher;
    private final BackupTopic backups;
    private final WalkTopic walks;
    private final BucketTopic objects;
    private final WebhookTopic events;
    private final AuditTopic history;
    private final AccessTopic access;
    private final FileTopic files;
    private final TaskTopic tasks;
    private final PastTopic past;
    private final ExpiryTopic expiry;
    private final ListingTopic listing;
    private final TransferTopic transfers;
    private final StandbyTopic sites;
    private final HoldTopic holds;
    private final GroupTopic groups;
    private final DomainTopic domains;
    private final FiguresTopic figures;
    private final KeyTopic keys;
    private final EncryptionTopic encryption;
    private final TakeOverTopic takeOver;
    private final List<Topic> topics = new ArrayList<>();
    private final AtomicBoolean isStopped = new AtomicBoolean();

    /**
     * Creates the topics around a core, which is closed with the node. Its store has no buckets, no
     * other site, and was not restored.
     */
    public MailboxNode(MailboxService core, NodeSettings settings, Surroundings process) {
        this(
                core,
                Optional.empty(),
                Optional.empty(),
                new SiteStore(
                        core.mail().store(),
                        NodeCatalogue.ALL,
                        core.config(),
                        settings.site().history(),
                        core.node()),
                settings,
                process);
    }

    private MailboxNode(
            MailboxService core,
            Optional<ObjectStorage> buckets,
            Optional<Renewals> renewals,
            SiteStore site,
            NodeSettings settings,
            Surroundings process) {
        this.core = core;
        this.settings = settings;
        this.process = process;
        dispatcher =
                new OperationDispatcher(
                        core.accounts().accounts(),
                        core.accounts().store().directory(),
                        core.node().peers(),
                        process.sensors().roster());
        var consent = new SupportConsent(core.mail().owners(), core.node().clock());
        walks = WalkTopic.of(core, process.mailbox());
        backups = BackupTopic.of(core, buckets, renewals, walks.accounts());
        objects = BucketTopic.of(core, buckets, walks.accounts().jobs());
        keys = KeyTopic.of(core, buckets.map(ObjectStorage::keys));
        events = WebhookTopic.of(core, settings.outside(), walks.accounts());
        history = AuditTopic.of(core, () -> site.site().known().serves());
        AccessSetting.watchAll(history.trail());
        history.trail().onEvents(events.directory()::accessAdded);
        access = newAccessTopic(consent);
        figures = new FiguresTopic(core, process.data(), () -> site.site().known().serves());
        files = FileTopic.of(core);
        tasks = TaskTopic.of(core, access, files.files(), dispatcher, process.data());
        groups = GroupTopic.of(core, access.access());
        domains = DomainTopic.of(core, access, files.files(), groups, declaredRows());
        past = PastTopic.of(core, access, consent);
        expiry = ExpiryTopic.of(core, settings.standardExpiry());
        listing = ListingTopic.of(core, access, walks.accounts().jobs());
        transfers = newTransferTopic();
        sites =
                new StandbyTopic(
                        core,
                        site,
                        settings.site(),
                        new StandbyTopic.Neighbours(access, events, tasks, transfers, past));
        holds = newHoldTopic(site);
        var around =
                new EncryptionTopic.Neighbours(
                        site::hasPlainStandby,
                        this::openMatters,
                        () -> Stream.concat(tasks.sections(), files.files().sections()),
                        process.search(),
                        settings.allowsPlainStore(),
                        sites::servesNoUsers);
        encryption = new EncryptionTopic(core, around);
        takeOver = new TakeOverTopic(core, access, events, encryption::laterRotation);
        dispatcher.checkBy(sites::check);
        dispatcher.checkBy(backups::check);
        TOPICS.forEach(it -> it.addTo(this));
        var eraser = new TopicEraser(topics, declaredRows(), core.mail().owners().guard());
        core.accounts().accounts().deletion().add(eraser);
    }

    /**
     * Creates the core and its topics. Fails with {@link UnusableStoreException} if the store and
     * the buckets do not belong together.
     *
     * @param store closed by the caller, after the node
     * @param objects absent if old mail stays in the store
     * @param identities closed by the caller, after the node
     */
    public static MailboxNode open(
            MailboxServiceConfig config,
            NodeSettings settings,
            Store store,
            Optional<ObjectsConfig> objects,
            TextSearch search,
            IdentitySources identities,
            NodeEnvironment node,
            Surroundings process) {
        if (objects.isEmpty()) {
            ObjectStorage.requireNoneNeeded(store, node.random());
        }
        Optional<Renewals> renewals =
                new StoreStart(store, node.threads().calls(), node.clock(), node.random()).run();
        var site =
                new SiteStore(
                        renewals.map(Renewals::guarded).orElse(store),
                        NodeCatalogue.ALL,
                        config,
                        settings.site().history(),
                        node);
        Store guarded = site.guarded();
        Optional<ObjectStorage> buckets = BucketTopic.open(objects, guarded, node);
        var core = new MailboxService(config, guarded, buckets, search, identities, node);
        try {
            return new MailboxNode(core, buckets, renewals, site, settings, process);
        } catch (RuntimeException e) {
            core.close();
            throw e;
        }
    }

    private static <T extends Topic> Listed<T> topic(
            Commands<T> commands, Function<MailboxNode, T> factory) {
        return new Listed<>(commands, factory);
    }

    private DeclaredRows declaredRows() {
        return new DeclaredRows(core.accounts().store().registry(), NodeCatalogue.ALL);
    }

    private AccessTopic newAccessTopic(SupportConsent consent) {
        return AccessTopic.of(
                core,
                events,
                it -> consent.until(it).isPresent(),
                history.trail(),
                settings.throttle(),
                settings.trustedNetworks(),
                settings.console());
    }

    private AccountTopic newAccountTopic() {
        return AccountTopic.of(core, access.access(), transfers, walks.accounts(), takeOver);
    }

    private PasswordTopic newPasswordTopic() {
        return PasswordTopic.of(core, access, transfers.files(), settings.passwordRules());
    }

    private SettingsTopic newSettingsTopic() {
        return SettingsTopic.of(core, settings.retentions());
    }

    private HoldTopic newHoldTopic(SiteStore site) {
        var neighbours =
                new HoldTopic.Neighbours(
                        access,
                        files.files(),
                        objects::risks,
                        new StandbyHolds(site, core.node().clock(), core.node().threads()::pause),
                        () -> site.site().known().serves());
        return new HoldTopic(core, settings.fourEyes(), neighbours);
    }

    private List<String> openMatters() {
        return holds.store().matters().stream().map(it -> it.name().value()).toList();
    }

    private TransferTopic newTransferTopic() {
        return TransferTopic.of(
                core,
                NodeCatalogue.ALL,
                files.files(),
                process,
                settings.outside(),
                settings.sieve(),
                walks.accounts(),
                history.trail(),
                Upgrade::requireRecentDestination);
    }

    private EvidenceTopic newEvidenceTopic() {
        return EvidenceTopic.of(
                core, holds.approvals(), files.files(), process.data(), sites::lastUnrescued);
    }

    private UpkeepTopic newUpkeepTopic() {
        return UpkeepTopic.of(core, process.search(), listing, walks.accounts());
    }

    private SieveTopic newSieveTopic() {
        return SieveTopic.of(core, access, settings.sieve(), settings.relay());
    }

    /** Adds a topic. To be called before the node serves. */
    public <T extends Topic> void add(Commands<T> commands, T topic) {
        dispatcher.add(commands, topic);
        topics.add(topic);
    }

    public MailboxService core() {
        return core;
    }

    public OperationDispatcher dispatcher() {
        return dispatcher;
    }

    public AuditTopic history() {
        return history;
    }

    public AccessTopic access() {
        return access;
    }

    public TaskTopic tasks() {
        return tasks;
    }

    public DomainTopic domains() {
        return domains;
    }

    public HoldTopic holds() {
        return holds;
    }

    private ClusterTopic cluster() {
        return ClusterTopic.of(
                core,
                process,
                tasks,
                objects,
                takeOver,
                sites::servesNoUsers,
                sites.upgrade(),
                List.of(events.webhooks()::slowServers, encryption.due()::findings),
                () ->
                        Stream.concat(keys.missing().stream(), encryption.missing().stream())
                                .toList());
    }

    public HealthCheck health() {
        return topics.stream()
                .filter(ClusterTopic.class::isInstance)
                .map(ClusterTopic.class::cast)
                .findFirst()
                .orElseThrow()
                .health();
    }

    public TakeOverTopic takeOver() {
        return takeOver;
    }

    public StandbyTopic sites() {
        return sites;
    }

    public WebhookTopic events() {
        return events;
    }

    /**
     * The gRPC services for other processes. HTTP front ends pass on the tokens of their clients.
     */
    public List<ServerServiceDefinition> services() {
        var all = new ArrayList<>(core.services());
        all.add(core.serving(operations().forFrontEnds()));
        topics.forEach(topic -> topic.userServices().forEach(it -> all.add(core.guarded(it))));
        topics.forEach(topic ->
                topic.nodeServices().forEach(it -> all.add(core.serving(it.bindService()))));
        return all.stream().map(it -> ServerInterceptors.intercept(it, sites.roleCheck())).toList();
    }

    /** The gRPC services for callers that know the operator's token. */
    public List<ServerServiceDefinition> administrationServices(AdministrationToken token) {
        List<BindableService> ofTopics =
                topics.stream().flatMap(it -> it.operatorServices().stream()).toList();
        var all = new ArrayList<>(core.administrationServices(token, ofTopics));
        all.replaceAll(it -> ServerInterceptors.intercept(it, new ExportedMessages(history)));
        all.add(core.serving(operations().forOperator(token)));
        return all;
    }

    private OperationsGrpcService operations() {
        return new OperationsGrpcService(
                dispatcher,
                access,
                files.files(),
                tasks,
                core.node().streaming(),
                listing.ids(),
                domains.audit());
    }

    /** The work that the topics repeat. */
    public List<Round> rounds() {
        return topics.stream().flatMap(it -> it.rounds().stream()).toList();
    }

    /** Starts the work in the background. To be called once the node's own services respond. */
    public void start() {
        core.startHeartbeat();
        topics.forEach(Topic::start);
        rounds().forEach(core.node().rounds()::start);
        core.startSweeping();
    }

    /** Asks the clients of streams to use another node. To be called before the servers stop. */
    public void leave() {
        core.leave();
        topics.forEach(Topic::leave);
    }

    /**
     * As {@link Topic#stop}. To be called before the channel {@link Surroundings#own} is closed.
     */
    public void stop() {
        if (!isStopped.getAndSet(true)) {
            TopicEnds.run(topics, Topic::stop);
        }
    }

    /** To be called once the servers accept no more calls. */
    @Override
    public void close() {
        stop();
        core.node().threads().stopBackgroundWork();
        TopicEnds.run(topics, Topic::close);
        core.close();
    }
}
