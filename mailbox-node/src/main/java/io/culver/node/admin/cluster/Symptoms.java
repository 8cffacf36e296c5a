package io.culver.node.admin.cluster;

import io.culver.model.SickNeighbour;
import io.culver.node.admin.cluster.Symptom.Kind;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Weight;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Slowness;
import io.culver.storage.StoreLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Finds the {@link Symptom}s in what this node knows from probes. Calls no other node.
 *
 * @param slowBuckets their names
 * @param ofTopics what else the node's topics have found, such as slow outside servers
 * @param missingKeys each as a setting and a fingerprint
 */
record Symptoms(
        Surroundings process,
        Supplier<StoreLayout> layout,
        Supplier<List<String>> slowBuckets,
        BooleanSupplier hasLdapFailed,
        Supplier<List<SickNeighbour>> ofTopics,
        Supplier<List<String>> missingKeys) {
    /** If each clock is this near to the middle one, any two differ by at most half a minute. */
    private static final Duration CLOCK_ERROR = Duration.ofSeconds(15);

    private static final String MAILBOX = "mailbox";
    private static final String SEARCH = "search";
    private static final String FRONT_END = "front-end";

    List<Symptom> find() {
        List<Symptom> found = new ArrayList<>();
        process.mailbox().ifPresent(it -> found.addAll(ofNodes(MAILBOX, it.ring())));
        found.addAll(ofNodes(SEARCH, process.search().ring()));
        found.addAll(ofStore());
        found.addAll(ofNeighbours());
        found.addAll(ofSandboxes());
        found.addAll(ofSlowFrontEnds());
        found.addAll(ofClocks());
        return found;
    }

    /** What the ready mailbox nodes report of their stores. */
    List<Duration> storeDelays() {
        return mailboxNodes().values().stream()
                .flatMap(it -> it.store().stream())
                .map(Latency::median)
                .toList();
    }

    Map<String, NodeCondition> mailboxNodes() {
        return process.mailbox().map(it -> it.ring().conditions()).orElse(Map.of());
    }

    private List<Symptom> ofNodes(String part, Ring ring) {
        Map<String, NodeCondition> nodes = new TreeMap<>(ring.conditions());
        Map<String, Weight> weights = ring.routes().weights();
        List<Symptom> found = new ArrayList<>();
        for (Map.Entry<String, NodeCondition> node : nodes.entrySet()) {
            Weight weight = weights.get(node.getKey());
            if (weight != null && !weight.isLeaving()) {
                ofNode(part, node.getKey(), nodes, weight.isPassedOver()).ifPresent(found::add);
            }
        }
        return found;
    }

    private Optional<Symptom> ofNode(
            String part, String name, Map<String, NodeCondition> all, boolean isPassedOver) {
        NodeCondition node = Objects.requireNonNull(all.get(name));
        if (isSlow(node.delay(), all.values().stream().map(NodeCondition::delay).toList())) {
            return Optional.of(Symptom.of(Kind.SLOW, part, name, node.delay(), isPassedOver));
        }
        if (node.hasFailingStore()) {
            // If it fails for all, the verdict says so in one line.
            return Optional.of(Symptom.of(Kind.NO_STORE, part, name, Duration.ZERO, isPassedOver))
                    .filter(_ -> !storeDelays().stream().allMatch(Slowness::isFailing));
        }
        if (node.store().isPresent() && isSlow(node.storeDelay(), storeDelays())) {
            return Optional.of(
                    Symptom.of(Kind.SLOW_STORE, part, name, node.storeDelay(), isPassedOver));
        }
        if (isPassedOver) {
            return Optional.of(Symptom.of(Kind.RECOVERING, part, name, Duration.ZERO, true));
        }
        return all.values().stream()
                .flatMap(it -> Optional.ofNullable(it.avoided().get(name)).stream())
                .findFirst()
                .map(caller ->
                        new Symptom(Kind.AVOIDED, part, name, 0, Optional.of(caller), false));
    }

    private static boolean isSlow(Duration delay, List<Duration> all) {
        return !Slowness.isSound(delay) || Slowness.isFarSlower(delay, all);
    }

    /** What this node has found sick itself, as probes pass it on. */
    List<SickNeighbour> sickNeighbours() {
        Set<SickNeighbour> own = new TreeSet<>(ofTopics.get());
        if (hasLdapFailed.getAsBoolean()) {
            own.add(SickNeighbour.of(SickNeighbour.Kind.FAILING_LDAP));
        }
        slowBuckets
                .get()
                .forEach(it -> own.add(new SickNeighbour(SickNeighbour.Kind.SLOW_BUCKET, it)));
        missingKeys
                .get()
                .forEach(it -> own.add(new SickNeighbour(SickNeighbour.Kind.MISSING_KEY, it)));
        own.addAll(process.sensors().sickNeighbours());
        return List.copyOf(own);
    }

    private List<Symptom> ofNeighbours() {
        Set<SickNeighbour> all = new TreeSet<>(sickNeighbours());
        mailboxNodes().values().forEach(it -> all.addAll(it.sickNeighbours()));
        return all.stream().map(Symptoms::ofNeighbour).toList();
    }

    private static Symptom ofNeighbour(SickNeighbour sick) {
        String name = sick.name();
        return switch (sick.kind()) {
            case SLOW_BUCKET -> Symptom.of(Kind.SLOW, "bucket", name, Duration.ZERO, true);
            case MISSING_KEY -> Symptom.of(Kind.MISSING, "key", name, Duration.ZERO, false);
            case PLAIN_STORE -> Symptom.of(Kind.PLAIN, "store", "", Duration.ZERO, false);
            case FAILING_LDAP -> Symptom.of(Kind.FAILING, "ldap", name, Duration.ZERO, false);
            case SLOW_LDAP -> Symptom.of(Kind.SLOW, "ldap", name, Duration.ZERO, false);
            case SLOW_RELAY -> Symptom.of(Kind.SLOW, "relay", name, Duration.ZERO, false);
            case SLOW_WEBHOOK -> Symptom.of(Kind.SLOW, "webhook", name, Duration.ZERO, false);
            case NO_SANDBOX -> unconfined("", sick);
            case UNPROTECTED -> Symptom.of(Kind.UNPROTECTED, "peer", name, Duration.ZERO, false);
            case REFUSED -> Symptom.of(Kind.REFUSED, "peer", name, Duration.ZERO, false);
        };
    }

    private List<Symptom> ofSandboxes() {
        List<Symptom> found = new ArrayList<>();
        for (var node : new TreeMap<>(process.search().ring().conditions()).entrySet()) {
            node.getValue().sickNeighbours().stream()
                    .filter(it -> it.kind() == SickNeighbour.Kind.NO_SANDBOX)
                    .forEach(it -> found.add(unconfined(node.getKey(), it)));
        }
        return found;
    }

    private static Symptom unconfined(String node, SickNeighbour kernel) {
        return new Symptom(Kind.UNCONFINED, SEARCH, node, 0, Optional.of(kernel.name()), false);
    }

    private List<Symptom> ofStore() {
        StoreLayout store = layout.get();
        List<Symptom> found = new ArrayList<>();
        store.latency()
                .map(Latency::median)
                .filter(it ->
                        process.mailbox().isEmpty()
                                && !Slowness.isSound(it)
                                && it.compareTo(Delays.FAILED) < 0)
                .ifPresent(it -> found.add(Symptom.of(Kind.SLOW, "store", "", it, false)));
        for (StoreLayout.Node node : store.nodes()) {
            if (node.isPassedOver()) {
                Duration delay = node.delay().orElse(Duration.ZERO);
                Kind kind = delay.compareTo(Slowness.NOTICEABLE) < 0 ? Kind.RECOVERING : Kind.SLOW;
                found.add(Symptom.of(kind, "cassandra", node.address(), delay, true));
            }
        }
        return found;
    }

    /** Nodes are callers too, but are known better by the names in the rings. */
    private List<ProbeService.Report> frontEnds() {
        return process.sensors().callers().stream()
                .filter(it ->
                        !it.name().startsWith(MAILBOX + " ") && !it.name().startsWith(SEARCH + " "))
                .sorted(Comparator.comparing(ProbeService.Report::name))
                .toList();
    }

    /** If even its fastest node seems slow to a front end, the cause is on its side. */
    private List<Symptom> ofSlowFrontEnds() {
        return frontEnds().stream()
                .filter(it -> !Slowness.isSound(it.leastDelay()))
                .map(it -> Symptom.of(Kind.SLOW, FRONT_END, it.name(), it.leastDelay(), false))
                .toList();
    }

    private List<Symptom> ofClocks() {
        List<ClockOf> clocks = new ArrayList<>();
        new TreeMap<>(mailboxNodes())
                .forEach((name, it) -> add(MAILBOX, name, it.clockOffset(), clocks));
        new TreeMap<>(process.search().ring().conditions())
                .forEach((name, it) -> add(SEARCH, name, it.clockOffset(), clocks));
        frontEnds().forEach(it -> add(FRONT_END, it.name(), it.clockOffset(), clocks));
        Duration middle = middle(clocks.stream().map(ClockOf::offset).sorted().toList());
        return clocks.stream()
                .filter(it -> it.offset.minus(middle).abs().compareTo(CLOCK_ERROR) > 0)
                .map(it -> Symptom.of(Kind.CLOCK, it.part, it.name, it.offset.minus(middle), false))
                .toList();
    }

    /** The clock of a process, and how far it is ahead of this node's. */
    private record ClockOf(String part, String name, Duration offset) {}

    private static void add(
            String part, String name, Optional<Duration> offset, List<ClockOf> clocks) {
        offset.ifPresent(it -> clocks.add(new ClockOf(part, name, it)));
    }

    /** The median. Of two in the middle, the one that is nearer to this node's clock. */
    private static Duration middle(List<Duration> sorted) {
        if (sorted.isEmpty()) {
            return Duration.ZERO;
        }
        List<Duration> both =
                List.of(sorted.get((sorted.size() - 1) / 2), sorted.get(sorted.size() / 2));
        return Collections.min(both, Comparator.comparing(Duration::abs));
    }
}
