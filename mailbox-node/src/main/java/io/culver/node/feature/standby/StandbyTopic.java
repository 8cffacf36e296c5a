package io.culver.node.feature.standby;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.AccountService;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.Store;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import io.culver.node.admin.cluster.Upgrade;
import io.culver.node.admin.recipient.RecipientTopic;
import io.culver.node.feature.past.PastTopic;
import io.culver.node.feature.standby.follower.ReinitWalk;
import io.culver.node.feature.standby.follower.ShippedHolds;
import io.culver.node.feature.standby.follower.SiteParts;
import io.culver.node.feature.standby.follower.StandbyCommands;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.grpc.RoleCheck;
import io.culver.node.feature.standby.grpc.SitesGrpcService;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.SiteConfig;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.primary.PrimaryCommands;
import io.culver.node.feature.standby.primary.ServedPrimary;
import io.culver.node.feature.standby.primary.ShippedContents;
import io.culver.node.feature.standby.rescue.RangeRescue;
import io.culver.node.feature.standby.rescue.RescueParts;
import io.culver.node.feature.standby.rescue.SiteRescue;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.feature.standby.store.StoredSuspension;
import io.culver.node.feature.transfer.TransferTopic;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.task.TaskTopic;
import io.culver.node.frame.walk.job.AccountJob;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** This site and the other one. */
public final class StandbyTopic implements Topic, RecipientTopic.Sites {
    public static final Commands<StandbyTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddSite.class,
                            RemoveSite.class,
                            FollowSite.class,
                            ShowSite.class,
                            PauseSite.class,
                            ResumeSite.class,
                            DemoteSite.class,
                            PromoteSite.class,
                            RescueSite.class,
                            GiveUpRescue.class,
                            ConfirmSite.class,
                            ReinitAccounts.class,
                            RestoreSite.class,
                            EraseAccount.class),
                    Map.of("site", "Sets up a standby, and switches between the two sites."));

    /** What the commands need of other topics. */
    public record Neighbours(
            AccessTopic access,
            WebhookTopic events,
            TaskTopic tasks,
            TransferTopic transfers,
            PastTopic past) {}

    private final MailboxService core;
    private final StandbyNode node;
    private final Neighbours others;
    private final ServedPrimary served;
    private final PrimaryCommands primary;
    private final SiteRounds rounds;
    private final ReinitWalk reinit;
    private final RestoreJobs restoreJobs;
    private final AccountJob rescue;

    public StandbyTopic(MailboxService core, SiteStore here, SiteConfig config, Neighbours others) {
        this.others = others;
        this.core = core;
        Pause pause = core.node().threads()::pause;
        Store store = core.mail().store();
        var records =
                new SiteRecords(
                        here,
                        core.mail().owners(),
                        () ->
                                Stream.concat(
                                                Stream.of(LogPositions.Receiver.SPAM_FILTER),
                                                others.events().feeds().withOwnRows())
                                        .toList());
        node = new StandbyNode(partsOf(core), records, config, pause);
        primary = new PrimaryCommands(here, config.network(), core.node(), pause);
        served =
                new ServedPrimary(
                        records,
                        new ShippedContents(store.messages(), store.blobs()),
                        primary,
                        core.copy(),
                        core::lastGap,
                        new Semaphore(SiteLimits.SNAPSHOTS, true),
                        core.node().clock(),
                        "",
                        0);
        rounds = new SiteRounds(node, others.transfers().all());
        reinit = new ReinitWalk(node, others.transfers().all());
        restoreJobs =
                RestoreJobs.offer(
                        others.transfers().all(),
                        core.accounts().accounts().deletion(),
                        core.accounts().actingUsers(),
                        others.past());
        here.later().watch(core.accounts().credentials());
        RescueParts parts =
                rescuePartsOf(node, core.accounts(), others.events().receivers()::remove);
        rescue = others.transfers().all().jobs().offer(RangeRescue.job(parts));
        restrict(here);
        here.site().onNewRole(this::enter);
    }

    private void restrict(SiteStore here) {

        core.copy().holdWhile(() -> !here.site().known().serves());
        // A standby gets the outcome from its primary, and sweeping continues erasures.
        core.accounts().accounts().intents().restWhile(() -> !here.site().known().serves());
        core.accounts().caches().readAnewAfter(() -> !here.site().known().serves());
        StoredSuspension suspension = here.suspension();
        others.access().administrators().suspendBy(suspension);
        others.events().receiverOwners().suspendBy(suspension);
        core.accounts().authenticator().suspendActingWhile(suspension::isOn);
        core.mail().globalScripts().suspendWhile(suspension::isOn);
    }

    private void enter(Site site) {
        // A receiver may have been shipped a moment before the promotion.
        others.events().feeds().expireReceivers();
        core.heartbeat().doubt();
        core.mail().owners().evictAll();
        if (!site.serves()) {
            core.watches().sessions().end(new SessionFilter.All(), SessionEndReason.OPERATOR);
        }
    }

    static RescueParts rescuePartsOf(
            StandbyNode node,
            AccountService accounts,
            Consumer<EventReceiver.Name> removeReceiver) {
        return new RescueParts(
                node,
                accounts.passwords(),
                accounts.credentials(),
                accounts.appPasswords(),
                accounts.actingUsers(),
                accounts.revokedLogins(),
                accounts.caches(),
                removeReceiver,
                new Semaphore(SiteLimits.SNAPSHOTS));
    }

    static SiteParts partsOf(MailboxService core) {
        MailParts mail = core.mail();
        AccountService accounts = core.accounts();
        return new SiteParts(
                core.node(),
                mail.store(),
                accounts.store(),
                accounts.accounts(),
                accounts.domains(),
                mail.appends(),
                mail.lives(),
                core.removal(),
                mail.indexCopies(),
                mail.notices(),
                core.copy(),
                core.heartbeat(),
                core.secrets(),
                mail.identifiers());
    }

    /**
     * Refuses an operation that only a primary runs, or that could destroy the last copy of the
     * past.
     */
    public void check(Operation<?, ?> operation, Caller caller) {
        OperationType type = OperationType.of(operation);
        Site site = node.here().site().known();
        if (!site.serves() && !type.description().reads() && !type.description().atStandby()) {
            site.require("run '" + type.name() + "' at the primary");
        }
        Optional<Instant> end = site.longHistoryEnd(node.now());
        if (operation.deletesForGood() && !caller.isOperator() && end.isPresent()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "This site was promoted: until %s, only a command on its machines deletes for good"
                            .formatted(end.get().truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    /** Whether this site is a standby or a former primary. Reads nothing. */
    @Override
    public boolean servesNoUsers() {
        return !node.here().site().known().serves();
    }

    public Upgrade.OtherSite upgrade() {
        return new SiteUpgrade(node, primary);
    }

    public ServerInterceptor roleCheck() {
        return new RoleCheck(node.here().site(), core.copy());
    }

    /** The only service of the port for the standby. */
    public ServerServiceDefinition portService() {
        return core.serving(SitesGrpcService.of(served::as, node.core().node().streaming()));
    }

    public SiteNetwork.PortKey portKey() {
        return node.rows().portKey(node.config().network());
    }

    /** To be called once the port listens, and before the node serves users. */
    public void awaitStandby() {
        if (node.here().site().known().standby().flatMap(Site.Standby::token).isPresent()
                && node.core().copy().since().isEmpty()) {
            primary.awaitStandby();
        }
    }

    public ShippedHolds holds() {
        return new ShippedHolds(node);
    }

    StandbyNode node() {
        return node;
    }

    RestoreJobs restoreJobs() {
        return restoreJobs;
    }

    SiteRescue.Walk rescueWalk() {
        return (argument, from, listener) ->
                others.transfers().all().walkSlices(rescue, argument, from, listener);
    }

    Neighbours others() {
        return others;
    }

    PrimaryCommands primary() {
        return primary;
    }

    StandbyCommands standby() {
        return new StandbyCommands(node);
    }

    ReinitWalk reinit() {
        return reinit;
    }

    Optional<String> trouble() {
        return rounds.trouble();
    }

    /** Runs a command that calls the other site. */
    @CanIgnoreReturnValue
    static <T> T calling(Supplier<T> command) {
        try {
            return command.get();
        } catch (LinkFailure failure) {
            throw new MailException(MailError.CANNOT, String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public void start() {
        node.here().site().onNewRole(rounds::startIfNeeded);
    }

    @Override
    public List<Round> rounds() {
        return List.of(rounds.role(), rounds.holds());
    }

    @Override
    public void close() {
        node.close();
    }

    @Override
    public Optional<Instant> lastDue() {
        return node.here().formers().lastDue();
    }

    public Optional<Instant> lastUnrescued() {
        return node().here().formers().lastUnrescued();
    }
}
