package io.culver.operations.cluster;

import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.objects.ObjectCommands;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.watch.Watches;
import io.culver.model.MailException;
import io.culver.model.Version;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.Surroundings;
import io.culver.operations.api.TextForms;
import io.culver.operations.task.OpenTasks;
import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Weight;
import io.culver.storage.StoreLayout;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asks each front end for one number, and the store for one row. The node knows the rest. */
@Description(
        name = "cluster status",
        right = Right.SYSTEM,
        reads = true,
        text =
                "Shows the nodes, front ends, store, bucket and running tasks, as a mailbox node sees them.")
public record ShowCluster() implements Operation<ClusterState> {
    private static final String THIS_PROCESS = "this process";

    @Override
    public Audit audit() {
        return Audit.of("show-cluster");
    }

    @Override
    public ClusterState run(Services on) {
        Surroundings process = on.get(Surroundings.class);
        boolean isOne = process.mailbox().isEmpty();
        Optional<OpenTasks> tasks = tasks(on);
        return new ClusterState(
                isOne,
                process.mailbox()
                        .map(it -> mailboxNodes(it.ring(), on))
                        .orElse(
                                List.of(
                                        new ClusterState.MailboxNode(
                                                THIS_PROCESS,
                                                ClusterState.Readiness.READY,
                                                Weight.FULL.percent(),
                                                true))),
                isOne
                        ? List.of(new ClusterState.SearchNode(THIS_PROCESS, true))
                        : searchNodes(process.search().ring()),
                on.get(Watches.class).sessions().frontEnds().stream()
                        .map(it ->
                                new ClusterState.FrontEnd(it.name(), it.responds(), it.sessions()))
                        .sorted(Comparator.comparing(ClusterState.FrontEnd::name))
                        .toList(),
                store(on.get(Store.class).layout().get(), tasks.isPresent()),
                on.find(ObjectCommands.class)
                        .map(it -> new ClusterState.BucketState(it.buckets(), it.trouble())),
                tasks,
                on.find(Version.class));
    }

    private static List<ClusterState.MailboxNode> mailboxNodes(Ring ring, Services on) {
        Map<String, Weight> weights = ring.routes().weights();
        Optional<String> own = on.find(PeerNodes.class).flatMap(PeerNodes::ownName);
        return ring.all().stream()
                .sorted()
                .map(name -> {
                    Optional<Weight> weight = Optional.ofNullable(weights.get(name));
                    return new ClusterState.MailboxNode(
                            name,
                            weight.map(ShowCluster::state).orElse(ClusterState.Readiness.DOWN),
                            weight.map(Weight::percent).orElse(0),
                            own.equals(Optional.of(name)));
                })
                .toList();
    }

    private static ClusterState.Readiness state(Weight weight) {
        if (weight.isLeaving()) {
            return ClusterState.Readiness.LEAVING;
        }
        return weight.isJoining() ? ClusterState.Readiness.JOINING : ClusterState.Readiness.READY;
    }

    private static List<ClusterState.SearchNode> searchNodes(Ring ring) {
        Set<String> ready = ring.ready();
        return ring.all().stream()
                .sorted()
                .map(it -> new ClusterState.SearchNode(it, ready.contains(it)))
                .toList();
    }

    private static ClusterState.StoreState store(StoreLayout layout, boolean responds) {
        return new ClusterState.StoreState(
                layout.kind(),
                responds,
                layout.nodes().stream()
                        .map(it ->
                                new ClusterState.StoreNode(
                                        it.address(), it.datacenter(), it.rack(), it.isUp()))
                        .sorted(Comparator.comparing(ClusterState.StoreNode::name))
                        .toList());
    }

    private static Optional<OpenTasks> tasks(Services on) {
        try {
            return Optional.of(OpenTasks.of(on));
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    @Override
    public void print(ClusterState state, Output out) {
        state.mailboxNodes()
                .forEach(it ->
                        out.line(
                                "mailbox node %s: %s, weight %d",
                                it.name(), TextForms.format(it.state()), it.weight()));
        state.searchNodes()
                .forEach(it ->
                        out.line("search node %s: %s", it.name(), it.ready() ? "ready" : "down"));
        for (ClusterState.FrontEnd it : state.frontEnds()) {
            String sessions = it.sessions().map(count -> "sessions " + count).orElse("connected");
            out.line("front end %s: %s", it.name(), it.responds() ? sessions : "does not respond");
        }
        out.line(
                "store %s: %s",
                TextForms.format(state.store().kind()),
                state.store().responds() ? "responds" : "does not respond");
        state.store()
                .nodes()
                .forEach(it ->
                        out.line(
                                "store node %s: %s, %s, %s",
                                it.name(), it.up() ? "up" : "down", it.datacenter(), it.rack()));
        state.bucket()
                .ifPresent(it ->
                        out.line(
                                "bucket %s: %s",
                                String.join(", ", it.names()),
                                it.trouble()
                                        .map("paused: "::concat)
                                        .orElse("no trouble is known")));
        state.tasks()
                .ifPresent(it ->
                        out.line("tasks: %d running, %d waiting", it.running(), it.waiting()));
        state.version().ifPresent(it -> out.line("version of this node: %s", it));
    }
}
