package io.culver.node.admin.cluster;

import io.culver.model.SickNeighbour;
import io.culver.node.admin.cluster.Symptom.Kind;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.CallerName;
import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.routing.Ring;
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
import java.util.stream.Stream;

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
        process.mailbox().ifPresent(it -> found.addAll(slowNodes(MAILBOX, it.ring())));
        found.addAll(slowNodes(SEARCH, process.search().ring()));
        found.addAll(slowStore());
        found.addAll(reportedNeighbours());
        found.addAll(unconfinedSearchNodes());
        found.addAll(slowFrontEnds());
        found.addAll(wrongClocks());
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
        return new TreeMap<>(process.mailbox().map(it -> it.ring().conditions()).orElse(Map.of()));
    }

    private Map<String, NodeCondition> searchNodes() {
        return new TreeMap<>(process.search().ring().conditions());
    }

    private List<Symptom> slowNodes(String part, Ring ring) {
        Map<String, NodeCondition> nodes = ring.conditions();
        List<Symptom> found = new ArrayList<>();
        new TreeMap<>(ring.routes().weights())
                .forEach((name, weight) -> {
                    if (nodes.containsKey(name) && !weight.isLeaving()) {
                        diagnose(part, name, nodes, weight.isPassedOver()).ifPresent(found::add);
                    }
                });
        return found;
    }

    /** A node has at most one symptom: the first of these that applies. */
    private Optional<Symptom> diagnose(
            String part, String name, Map<String, NodeCondition> all, boolean isEjected) {
        NodeCondition node = Objects.requireNonNull(all.get(name));
        if (isSlow(node.delay(), all.values().stream().map(NodeCondition::delay).toList())) {
            return Optional.of(Symptom.of(Kind.SLOW, part, name, node.delay(), isEjected));
        }
        if (node.hasFailingStore() && storeDelays().stream().allMatch(Slowness::isFailing)) {
            return Optional.empty(); // The verdict reports that in one line for all nodes.
        }
        if (node.hasFailingStore()) {
            return Optional.of(Symptom.of(Kind.NO_STORE, part, name, Duration.ZERO, isEjected));
        }
        if (node.store().isPresent() && isSlow(node.storeDelay(), storeDelays())) {
            return Optional.of(
                    Symptom.of(Kind.SLOW_STORE, part, name, node.storeDelay(), isEjected));
        }
        if (isEjected) {
            return Optional.of(Symptom.of(Kind.RECOVERING, part, name, Duration.ZERO, true));
        }
        Optional<String> avoidedBy =
                all.values().stream()
                        .flatMap(it -> Stream.ofNullable(it.avoided().get(name)))
                        .findFirst()
                        .map(CallerName::toString);
        return avoidedBy.map(_ -> new Symptom(Kind.AVOIDED, part, name, 0, avoidedBy, false));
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
        for (String bucket : slowBuckets.get()) {
            own.add(new SickNeighbour(SickNeighbour.Kind.SLOW_BUCKET, bucket));
        }
        for (String key : missingKeys.get()) {
            own.add(new SickNeighbour(SickNeighbour.Kind.MISSING_KEY, key));
        }
        own.addAll(process.sensors().sickNeighbours());
        return List.copyOf(own);
    }

    /** What any mailbox node has found sick, each once. */
    private List<Symptom> reportedNeighbours() {
        Set<SickNeighbour> all = new TreeSet<>(sickNeighbours());
        mailboxNodes().values().forEach(it -> all.addAll(it.sickNeighbours()));
        return all.stream().map(Symptoms::describe).toList();
    }

    private static Symptom describe(SickNeighbour sick) {
        String name = sick.name();
        return switch (sick.kind()) {
            case SLOW_BUCKET -> Symptom.of(Kind.SLOW, "bucket", name, Duration.ZERO, true);
            case MISSING_KEY -> Symptom.of(Kind.MISSING, "key", name);
            case PLAIN_STORE -> Symptom.of(Kind.PLAIN, "store", "");
            case FAILING_LDAP -> Symptom.of(Kind.FAILING, "ldap", name);
            case SLOW_LDAP -> Symptom.of(Kind.SLOW, "ldap", name);
            case SLOW_RELAY -> Symptom.of(Kind.SLOW, "relay", name);
            case SLOW_WEBHOOK -> Symptom.of(Kind.SLOW, "webhook", name);
            case NO_SANDBOX -> unconfined("", sick);
            case UNPROTECTED -> Symptom.of(Kind.UNPROTECTED, "peer", name);
            case REFUSED -> Symptom.of(Kind.REFUSED, "peer", name);
        };
    }

    private List<Symptom> unconfinedSearchNodes() {
        List<Symptom> found = new ArrayList<>();
        for (var node : searchNodes().entrySet()) {
            node.getValue().sickNeighbours().stream()
                    .filter(it -> it.kind() == SickNeighbour.Kind.NO_SANDBOX)
                    .forEach(it -> found.add(unconfined(node.getKey(), it)));
        }
        return found;
    }

    private static Symptom unconfined(String node, SickNeighbour kernel) {
        return new Symptom(Kind.UNCONFINED, SEARCH, node, 0, Optional.of(kernel.name()), false);
    }

    private List<Symptom> slowStore() {
        StoreLayout store = layout.get();
        List<Symptom> found = new ArrayList<>();
        // In a cluster, each mailbox node has a symptom for its own way to the store.
        Duration own = store.latency().orElse(Latency.NONE).median();
        if (process.mailbox().isEmpty()
                && !Slowness.isSound(own)
                && own.compareTo(Delays.FAILED) < 0) {
            found.add(Symptom.of(Kind.SLOW, "store", "", own, false));
        }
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
                .filter(it -> !Set.of(MAILBOX, SEARCH).contains(it.name().role()))
                .sorted(Comparator.comparing(it -> it.name().toString()))
                .toList();
    }

    /** If even its fastest node seems slow to a front end, the cause is on its side. */
    private List<Symptom> slowFrontEnds() {
        return frontEnds().stream()
                .filter(it -> !Slowness.isSound(it.leastDelay()))
                .map(it ->
                        Symptom.of(
                                Kind.SLOW, FRONT_END, it.name().toString(), it.leastDelay(), false))
                .toList();
    }

    /** The clock of a process, and how far it is ahead of this node's, if that is known. */
    private record ProcessClock(String part, String name, Optional<Duration> offset) {}

    private List<Symptom> wrongClocks() {
        List<ProcessClock> all = new ArrayList<>();
        mailboxNodes()
                .forEach((name, it) -> all.add(new ProcessClock(MAILBOX, name, it.clockOffset())));
        searchNodes()
                .forEach((name, it) -> all.add(new ProcessClock(SEARCH, name, it.clockOffset())));
        for (ProbeService.Report it : frontEnds()) {
            all.add(new ProcessClock(FRONT_END, it.name().toString(), it.clockOffset()));
        }
        Duration middle = middle(all.stream().flatMap(it -> it.offset.stream()).sorted().toList());
        List<Symptom> found = new ArrayList<>();
        for (ProcessClock clock : all) {
            Duration error = clock.offset.orElse(middle).minus(middle);
            if (error.abs().compareTo(CLOCK_ERROR) > 0) {
                found.add(Symptom.of(Kind.CLOCK, clock.part, clock.name, error, false));
            }
        }
        return found;
    }

    /** The median; if two are in the middle, the one that is nearer to this node's clock. */
    private static Duration middle(List<Duration> sorted) {
        if (sorted.isEmpty()) {
            return Duration.ZERO;
        }
        List<Duration> both =
                List.of(sorted.get((sorted.size() - 1) / 2), sorted.get(sorted.size() / 2));
        return Collections.min(both, Comparator.comparing(Duration::abs));
    }
}
