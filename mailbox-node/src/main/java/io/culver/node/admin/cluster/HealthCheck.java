package io.culver.node.admin.cluster;

import io.culver.mailbox.handover.Roster;
import io.culver.node.admin.cluster.Health.RunningProcess;
import io.culver.node.admin.cluster.Health.Shortfall;
import io.culver.node.admin.cluster.Health.Verdict;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Ring;
import io.culver.proto.trust.ProcessRole;
import io.culver.runtime.probe.Slowness;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreRisk;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Makes the one verdict that the command, the console and the metrics show. Thread-safe. */
public final class HealthCheck {
    /** The least numbers unless others are configured. */
    private static final Map<String, Integer> NEEDED =
            Map.of("mailbox", 1, "search", 1, "frontend-imap", 1);

    private final Surroundings process;
    private final StoreWatch store;
    private final Supplier<StoreLayout> layout;
    private final BooleanSupplier isBucketPaused;
    private final Symptoms symptoms;
    private final DiskSymptoms disk;
    private final BooleanSupplier isStandby;
    private final Clock clock;

    private final Map<String, Instant> noticed = new ConcurrentHashMap<>();

    HealthCheck(
            Symptoms symptoms,
            DiskSymptoms disk,
            StoreWatch store,
            BooleanSupplier isBucketPaused,
            BooleanSupplier isStandby,
            Clock clock) {
        this.symptoms = symptoms;
        this.process = symptoms.process();
        this.disk = disk;
        this.store = store;
        this.layout = symptoms.layout();
        this.isStandby = isStandby;
        this.isBucketPaused = isBucketPaused;
        this.clock = clock;
    }

    /** Asks the store, for a few seconds at most. */
    Health now() {
        store.refresh();
        return lastKnown();
    }

    /**
     * For readiness checks, which thereby also note when the store went away.
     *
     * @param inCluster the answer, if the node knows it by comparing itself with the others
     */
    public boolean isReady(Optional<Boolean> inCluster) {
        if (inCluster.isEmpty()) {
            store.refresh();
        }
        return inCluster.orElse(store.awaySince().isEmpty());
    }

    private boolean isStoreSickOnlyForSome() {
        List<Duration> delays = symptoms.storeDelays();
        return delays.stream().anyMatch(Slowness::isSound)
                && !delays.stream().allMatch(Slowness::isSound);
    }

    /**
     * It is no outage if only this node is cut off from the store or a front end: the others serve
     * its users.
     */
    private boolean isOutage(Shortfall fault) {
        Collection<NodeCondition> nodes = symptoms.mailboxNodes().values();
        boolean isOnlyHere =
                fault.part().equals(Shortfall.STORE)
                        ? isStoreSickOnlyForSome()
                        : nodes.stream()
                                .flatMap(it -> it.avoided().values().stream())
                                .anyMatch(caller -> caller.role().equals(fault.part()));
        return fault.isOutage() && !isOnlyHere;
    }

    /** Does not ask the store. */
    ShowOutage.Outage outage() {
        return new ShowOutage.Outage(
                store.awaySince(),
                disk.find().stream().filter(Symptom::refusesMail).findFirst().map(Symptom::line));
    }

    private Health lastKnown() {
        Optional<Roster> roster = process.sensors().roster();
        List<Shortfall> faults = ofStores();
        List<Shortfall> ofRoles =
                roster.stream()
                        .flatMap(it -> Stream.of(ProcessRole.values()).map(role -> count(role, it)))
                        .filter(it -> it.present() < it.expected())
                        .toList();
        boolean hasTooOld = tooOld(ProcessRole.MAILBOX).findAny().isPresent();
        boolean isDoubtful = !ofRoles.isEmpty() && roster.filter(Roster::isComplete).isEmpty();
        // This node calls the search nodes, so it knows them even if nobody has found it.
        ofRoles.stream()
                .filter(it ->
                        !isDoubtful
                                || it.part().equals("search")
                                || (hasTooOld && it.part().equals("mailbox")))
                .forEach(faults::add);
        faults.sort(Comparator.comparing(it -> !isOutage(it)));
        List<StoreRisk> risks = layout.get().risks();
        List<Symptom> found = new ArrayList<>(disk.find());
        found.addAll(symptoms.find());
        return new Health(
                verdict(faults, found.isEmpty() && risks.isEmpty(), isDoubtful && !hasTooOld),
                faults,
                roster.map(HealthCheck::processes).orElse(List.of()),
                found,
                isStandby.getAsBoolean(),
                risks);
    }

    private Verdict verdict(List<Shortfall> faults, boolean isSound, boolean isDoubtful) {
        if (faults.stream().anyMatch(this::isOutage)) {
            return Verdict.DOWN;
        }
        if (isDoubtful) {
            return Verdict.UNKNOWN;
        }
        return faults.isEmpty() && isSound ? Verdict.OK : Verdict.DEGRADED;
    }

    private static List<RunningProcess> processes(Roster roster) {
        return roster.members().stream()
                .map(it -> new RunningProcess(it.role(), it.name(), it.version()))
                .sorted(
                        Comparator.comparing(RunningProcess::role)
                                .thenComparing(RunningProcess::name))
                .toList();
    }

    private List<Shortfall> ofStores() {
        List<Shortfall> faults = new ArrayList<>();
        store.awaySince()
                .ifPresent(it ->
                        faults.add(
                                new Shortfall(Shortfall.STORE, 0, 1, Optional.of(it), List.of())));
        var nodes = layout.get().nodes();
        List<String> down =
                nodes.stream().filter(it -> !it.isUp()).map(it -> it.address()).sorted().toList();
        note("cassandra", nodes.size() - down.size(), nodes.size(), down).ifPresent(faults::add);
        note("bucket", isBucketPaused.getAsBoolean() ? 0 : 1, 1, List.of()).ifPresent(faults::add);
        return faults;
    }

    private Optional<Shortfall> note(String part, int present, int expected, List<String> lost) {
        if (present == expected) {
            noticed.remove(part);
            return Optional.empty();
        }
        Instant since = noticed.computeIfAbsent(part, _ -> clock.instant());
        return Optional.of(new Shortfall(part, present, expected, Optional.of(since), lost));
    }

    private Shortfall count(ProcessRole role, Roster roster) {
        String name = role.toString();
        int connected =
                (int) roster.members().stream().filter(it -> it.role().equals(name)).count();
        // Such a node connects long before it serves.
        int present =
                Math.min(connected, ring(role).map(it -> it.ready().size()).orElse(connected));
        if (ring(role).isPresent() && !roster.isComplete()) {
            present = ring(role).orElseThrow().ready().size();
        }
        List<Roster.Loss> losses =
                roster.losses().stream()
                        .filter(it -> roster.isComplete() && it.role().equals(name))
                        .toList();
        int configured =
                process.sensors().expected().get().getOrDefault(name, NEEDED.getOrDefault(name, 0));
        int unreachable = ring(role).map(it -> it.all().size() - it.ready().size()).orElse(0);
        return new Shortfall(
                name,
                present,
                Math.max(configured, present + Math.max(losses.size(), unreachable)),
                losses.stream()
                        .findFirst()
                        .map(Roster.Loss::time)
                        .or(() -> roster.lastDeparture(name)),
                Stream.concat(
                                losses.isEmpty()
                                        ? notReached(role)
                                        : losses.stream().map(Roster.Loss::name),
                                tooOld(role))
                        .toList());
    }

    /** A mailbox node that hangs counts as lost only after most of a minute. */
    private Stream<String> notReached(ProcessRole role) {
        return process.mailbox().filter(_ -> role == ProcessRole.MAILBOX).map(Nodes::ring).stream()
                .flatMap(ring ->
                        ring.all().stream()
                                .filter(it ->
                                        !ring.ready().contains(it) && !ring.tooOld().contains(it)))
                .sorted()
                .map(it -> it + " (not reached)");
    }

    private Stream<String> tooOld(ProcessRole role) {
        return ring(role).stream()
                .flatMap(it -> it.tooOld().stream())
                .map(it -> it + " (too old: stop or upgrade it)");
    }

    private Optional<Ring> ring(ProcessRole role) {
        return switch (role) {
            case MAILBOX -> process.mailbox().map(Nodes::ring);
            case SEARCH -> Optional.of(process.search().ring());
            case FRONTEND_HTTP, FRONTEND_IMAP, LMTP -> Optional.empty();
        };
    }

    void register(MeterRegistry meters) {
        Gauge.builder("culver_cluster_verdict", this, it -> it.lastKnown().verdict().code())
                .register(meters);
        Gauge.builder("culver_store_responds", store, it -> it.awaySince().isEmpty() ? 1 : 0)
                .register(meters);
        if (process.sensors().roster().isEmpty()) {
            return;
        }
        MultiGauge named = MultiGauge.builder("culver_cluster_symptom").register(meters);
        process.mailbox().ifPresent(it -> it.ring().listenToProbes(() -> publishSymptoms(named)));
        for (ProcessRole role : ProcessRole.values()) {
            Gauge.builder(
                            "culver_cluster_processes",
                            this,
                            it -> it.figure(role, Shortfall::present))
                    .tag("part", role.toString())
                    .register(meters);
            Gauge.builder(
                            "culver_cluster_expected_processes",
                            this,
                            it -> it.figure(role, Shortfall::expected))
                    .tag("part", role.toString())
                    .register(meters);
            Gauge.builder(
                            "culver_cluster_missing_seconds",
                            this,
                            it -> it.figure(role, it::secondsMissing))
                    .tag("part", role.toString())
                    .register(meters);
        }
    }

    private void publishSymptoms(MultiGauge gauge) {
        process.sensors().probes().ifPresent(it -> it.report(symptoms.sickNeighbours()));
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (Symptom it : symptoms.find()) {
            String kind = it.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
            rows.add(
                    MultiGauge.Row.of(
                            Tags.of("kind", kind, "part", it.part(), "name", it.name()), 1));
        }
        gauge.register(rows);
    }

    private double secondsMissing(Shortfall part) {
        return part.present() >= part.expected()
                ? 0
                : part.since()
                        .map(it -> (double) Duration.between(it, clock.instant()).toSeconds())
                        .orElse(Double.NaN);
    }

    /** No number while this node does not know. */
    private double figure(ProcessRole role, ToDoubleFunction<Shortfall> of) {
        return process.sensors()
                .roster()
                .filter(Roster::isComplete)
                .map(it -> of.applyAsDouble(count(role, it)))
                .orElse(Double.NaN);
    }
}
