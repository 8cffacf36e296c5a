package io.culver.node.admin.cluster;

import io.culver.mailbox.handover.Roster;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.round.Round;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.SickNeighbour;
import io.culver.model.Version;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.routing.CallerName;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.ProbeService;
import io.culver.storage.StoreMarks;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The upgrade to this release. Until it is finalized, the store has only the formats of the last
 * release, which can therefore be started again. ADR 0117
 */
public record Upgrade(StoreMarks marks, Peers peers, Surroundings process, OtherSite otherSite) {
    private static final Duration BETWEEN_READS = Duration.ofSeconds(5);

    /** The standby of this site, or its primary. */
    public interface OtherSite {
        /** Why this site must wait for the other one. */
        Optional<String> obstacle();

        /** Waits a few seconds for the other site's next report. */
        void awaitReport();
    }

    /**
     * Fails with {@code CANNOT} if a service that is to get accounts is older than {@link
     * Release#OLDEST_NEIGHBOUR}. It would store the chunks of an account without looking at them,
     * and could not read them afterwards.
     *
     * @param service has the operator's token
     */
    public static void requireRecentDestination(Channel service) {
        Optional<Version> version = new OperationsClient(service).run(new ShowCluster()).version();
        if (version.map(Release::of).orElse(Release.V0_1).isBefore(Release.OLDEST_NEIGHBOUR)) {
            throw new MailException(
                    MailError.CANNOT,
                    "the destination must run %s or later: upgrade it"
                            .formatted(Release.OLDEST_NEIGHBOUR));
        }
    }

    /** Returns false if the upgrade was finalized before. */
    boolean finalizeNow() {
        boolean isDue = !isFinalized();
        if (isDue) {
            requireReady();
        }
        // Also completes the marks of an attempt that was interrupted.
        marks.raiseTo(Release.latest());
        process.sensors().networks().learn(true);
        return isDue;
    }

    /** Notices that another node has finalized the upgrade. From then on, it reads nothing. */
    Round round() {
        PrivateNetworks networks = process.sensors().networks();
        return Round.every(
                        BETWEEN_READS,
                        "upgrade",
                        _ -> networks.learn(networks.isFinalized() || hasMark()))
                .urgent();
    }

    private boolean hasMark() {
        try {
            return isFinalized();
        } catch (MailException _) {
            return false; // the verdict reports a store that fails
        }
    }

    private boolean isFinalized() {
        return marks.release() == Release.latest();
    }

    private void requireReady() {
        obstacleHere(ShowCluster.searchNodes(process))
                .or(this::hangingNode)
                .ifPresent(Upgrade::refuse);
        if (otherSite.obstacle().isPresent()) {
            otherSite.awaitReport(); // it may have taken its step a moment ago
            otherSite.obstacle().ifPresent(Upgrade::refuse);
        }
    }

    private static void refuse(String obstacle) {
        throw new MailException(
                MailError.CANNOT, "the upgrade cannot be finalized yet, as " + obstacle);
    }

    ClusterState.UpgradeState state(List<ClusterState.SearchNode> searchNodes) {
        return isFinalized()
                ? new ClusterState.UpgradeState(true, Optional.empty())
                : new ClusterState.UpgradeState(
                        false, obstacleHere(searchNodes).or(otherSite::obstacle));
    }

    /** A process that is older, or that could be and would then misread the new formats. */
    private Optional<String> obstacleHere(List<ClusterState.SearchNode> searchNodes) {
        Optional<Roster> roster = process.sensors().roster();
        return roster.flatMap(it -> it.before(Release.latest()).findFirst())
                .map(Upgrade::older)
                .or(this::absentMailboxNode)
                .or(() -> searchNodes.stream().flatMap(it -> obstacleOf(it).stream()).findFirst())
                .or(() -> roster.flatMap(Upgrade::unseenProcess))
                .or(this::unprotectedPeer)
                .or(() -> roster.flatMap(this::unheardFrontEnd));
    }

    /** Its connections would be refused afterwards. Each process reports its own. */
    private Optional<String> unprotectedPeer() {
        return process.sensors().sickNeighbours().stream()
                .filter(it -> it.kind() == SickNeighbour.Kind.UNPROTECTED)
                .sorted()
                .findFirst()
                .map(it ->
                        "%s is outside the private networks, and has no verified TLS: add its network to %s, or protect the connection, and restart that process"
                                .formatted(it.name(), PrivateNetworks.SETTING));
    }

    /** One that hangs, or has just connected, may have such a peer. */
    private Optional<String> unheardFrontEnd(Roster roster) {
        List<CallerName> heard =
                process.sensors().callers().stream().map(ProbeService.Report::name).toList();
        return roster.members().stream()
                .filter(it -> it.role().equals("lmtp"))
                .map(it -> new CallerName(it.role(), it.name()))
                .filter(it -> !heard.contains(it))
                .findFirst()
                .map(it -> it + " has not reported its connections: wait some seconds, or stop it");
    }

    private static String older(Roster.Member process) {
        String version = process.version().map(Version::number).orElse("an earlier release");
        return "%s %s runs %s: upgrade or stop it"
                .formatted(process.role(), process.name(), version);
    }

    private Optional<String> absentMailboxNode() {
        Stream<String> absent =
                process.mailbox().map(Nodes::ring).stream()
                        .flatMap(ring ->
                                ring.all().stream().filter(it -> !ring.ready().contains(it)));
        return absent.sorted().findFirst().map(it -> silent("mailbox node " + it));
    }

    private static Optional<String> obstacleOf(ClusterState.SearchNode search) {
        String node = "search node " + search.name();
        Optional<Version> version = search.version();
        if (version.isEmpty()) {
            return Optional.of(silent(node));
        }
        return Release.of(version.get()).isBefore(Release.latest())
                ? Optional.of("%s runs %s: upgrade it".formatted(node, version.get().number()))
                : Optional.empty();
    }

    /** Kubernetes takes a pod that hangs out of the target, so only the roster misses it. */
    private static Optional<String> unseenProcess(Roster roster) {
        if (!roster.isComplete()) {
            return Optional.of(
                    "this node has just started, and may not know all processes: wait some seconds");
        }
        return roster.losses().stream()
                .filter(it -> it.role().equals("mailbox") || it.role().equals("search"))
                .findFirst()
                .map(it ->
                        "%s node %s has vanished without stopping: start it again, or make sure that it has ended, and wait an hour"
                                .formatted(it.role(), it.name()));
    }

    /** A node that hangs still counts as ready for a while, so each one is called now. */
    private Optional<String> hangingNode() {
        return peers.masterKeys().entrySet().stream()
                .filter(it -> it.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .findFirst()
                .map(it -> silent("mailbox node " + it));
    }

    private static String silent(String node) {
        return node + " does not answer: start it, or take it out of the target";
    }
}
