package io.culver.node.admin.cluster;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.watch.Watches;
import io.culver.model.SickNeighbour;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.node.feature.bucket.BucketTopic;
import io.culver.node.feature.bucket.ObjectCommands;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.TakeOver;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.task.OpenTasks;
import io.culver.node.frame.task.TaskTopic;
import io.culver.storage.StoreLayout;
import io.culver.storage.Succession;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The state of the cluster. */
public record ClusterTopic(
        Peers peers,
        Watches watches,
        Supplier<StoreLayout> layout,
        Upgrade upgrade,
        StoreCopy copy,
        Succession succession,
        TakeOver takeOver,
        HoldStore holds,
        Surroundings process,
        Function<Caller, OpenTasks> openTasks,
        Optional<ObjectCommands> objects,
        Supplier<Optional<Instant>> lastBackup,
        Optional<UntunedTables> untuned,
        PurgingDelay purging,
        HealthCheck health)
        implements Topic {
    public static final Commands<ClusterTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AdoptStore.class,
                            CatchUp.class,
                            CheckCluster.class,
                            FinalizeUpgrade.class,
                            ShowCluster.class,
                            ShowOutage.class,
                            TuneTables.class),
                    Map.of("cluster", "Shows the state of the cluster."));

    public static ClusterTopic of(
            MailboxService core,
            Surroundings process,
            TaskTopic tasks,
            BucketTopic objects,
            TakeOver takeOver,
            BooleanSupplier isStandby,
            Upgrade.OtherSite otherSite,
            List<Supplier<List<SickNeighbour>>> ofTopics,
            Supplier<List<String>> missingKeys) {
        return new ClusterTopic(
                core.node().peers(),
                core.watches(),
                core.mail().store().layout(),
                new Upgrade(core.mail().store().marks(), core.node().peers(), process, otherSite),
                core.copy(),
                core.mail().store().marks().succession(),
                takeOver,
                new HoldStore(
                        core.accounts().store().registry(),
                        core.mail().store().marks(),
                        core.node().clock()),
                process,
                tasks::openFor,
                objects.configured(),
                () -> LastBackup.of(core.accounts().store().registry()).map(LastBackup::begun),
                core.mail()
                        .store()
                        .disk()
                        .compaction()
                        .map(it -> new UntunedTables(it, core.node().meters())),
                new PurgingDelay(core.heartbeat(), core.node().clock(), core.config().retention()),
                healthOf(core, process, objects.configured(), isStandby, ofTopics, missingKeys));
    }

    @Override
    public List<Round> rounds() {
        return Stream.concat(Stream.of(upgrade.round()), untuned.map(UntunedTables::round).stream())
                .toList();
    }

    private static HealthCheck healthOf(
            MailboxService core,
            Surroundings process,
            Optional<ObjectCommands> objects,
            BooleanSupplier isStandby,
            List<Supplier<List<SickNeighbour>>> ofTopics,
            Supplier<List<String>> missingKeys) {
        Clock clock = core.node().clock();
        AccountDirectory directory = core.accounts().store().directory();
        var probe = new StoreProbe(it -> directory.findQuickly(it), core.threads());
        var symptoms =
                new Symptoms(
                        process,
                        core.mail().store().layout(),
                        () -> objects.map(ObjectCommands::slow).orElse(List.of()),
                        core.accounts()::hasLdapFailed,
                        () -> findings(core, ofTopics),
                        missingKeys);
        var check =
                new HealthCheck(
                        symptoms,
                        DiskSymptoms.of(core.mail().store().disk().writes(), core.node().meters()),
                        new StoreWatch(probe, core.threads(), clock),
                        () -> objects.flatMap(ObjectCommands::trouble).isPresent(),
                        isStandby,
                        clock);
        check.register(core.node().meters());
        return check;
    }

    private static List<SickNeighbour> findings(
            MailboxService core, List<Supplier<List<SickNeighbour>>> ofTopics) {
        return Stream.concat(
                        core.accounts().slowServers().stream(),
                        ofTopics.stream().flatMap(it -> it.get().stream()))
                .toList();
    }
}
