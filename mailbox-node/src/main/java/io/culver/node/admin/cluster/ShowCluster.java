package io.culver.node.admin.cluster;

import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.model.MailException;
import io.culver.model.Version;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.task.OpenTasks;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Weight;
import io.culver.storage.StoreLayout;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Asks each front end and search node once, and the store for one row. The node knows the rest. */
@Description(
        name = "cluster status",
        audit = "show-cluster",
        right = Right.SYSTEM,
        reads = true,
        text =
                "Shows the nodes, front ends, store, bucket and running tasks, as a mailbox node sees them.")
public record ShowCluster() implements Operation<ClusterTopic, ClusterState> {
    private static final String THIS_PROCESS = "this process";

    @Override
    public ClusterState run(Call<ClusterTopic> on) {
        Surroundings process = on.topic().process();
        boolean isOne = process.mailbox().isEmpty();
        Health health = on.topic().health().now();
        Optional<OpenTasks> tasks = tasks(on);
        List<ClusterState.SearchNode> searchNodes = searchNodes(process);
        return new ClusterState(
                isOne,
                mailboxNodes(process, on),
                searchNodes,
                on.topic().watches().sessions().frontEnds().stream()
                        .map(it ->
                                new ClusterState.FrontEnd(
                                        it.name(), it.responds(), it.sessions(), it.version()))
                        .sorted(Comparator.comparing(ClusterState.FrontEnd::name))
                        .toList(),
                store(on.topic().layout().get(), tasks.isPresent()),
                on.topic()
                        .objects()
                        .map(it -> new ClusterState.BucketState(it.buckets(), it.trouble())),
                tasks,
                Optional.of(Version.OWN),
                tasks.flatMap(_ -> on.topic().copy().since()),
                tasks.flatMap(_ -> on.topic().lastBackup().get()),
                health,
                tasks.map(_ -> on.topic().upgrade().state(searchNodes)),
                on.topic().purging().behind());
    }

    private static List<ClusterState.MailboxNode> mailboxNodes(
            Surroundings process, Call<ClusterTopic> on) {
        if (process.mailbox().isEmpty()) {
            return List.of(
                    ClusterState.MailboxNode.of(
                            THIS_PROCESS,
                            Optional.of(Weight.FULL),
                            true,
                            Optional.of(Version.OWN)));
        }
        Ring ring = process.mailbox().get().ring();
        Map<String, Weight> weights = ring.routes().weights();
        Optional<String> own = on.topic().peers().ownName();
        Map<String, Version> versions = new HashMap<>();
        on.topic()
                .peers()
                .others()
                .forEach(node -> node.version().ifPresent(it -> versions.put(node.name(), it)));
        own.ifPresent(it -> versions.put(it, Version.OWN));
        return ring.all().stream()
                .sorted()
                .map(name ->
                        ClusterState.MailboxNode.of(
                                name,
                                Optional.ofNullable(weights.get(name)),
                                own.equals(Optional.of(name)),
                                Optional.ofNullable(versions.get(name))))
                .toList();
    }

    static List<ClusterState.SearchNode> searchNodes(Surroundings process) {
        if (process.mailbox().isEmpty()) {
            return List.of(
                    new ClusterState.SearchNode(THIS_PROCESS, true, Optional.of(Version.OWN)));
        }
        Nodes nodes = process.search();
        Set<String> ready = nodes.ring().ready();
        return nodes.ring().all().stream()
                .sorted()
                .map(it ->
                        new ClusterState.SearchNode(
                                it,
                                ready.contains(it),
                                Optional.of(it)
                                        .filter(ready::contains)
                                        .map(nodes::at)
                                        .flatMap(SearchServiceClient::version)))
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

    private static Optional<OpenTasks> tasks(Call<ClusterTopic> on) {
        try {
            return Optional.of(on.topic().openTasks().apply(on.caller()));
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    @Override
    public void print(ClusterState state, Output out) {
        state.mailboxNodes().forEach(it -> out.line("%s", it.line()));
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
        printVersions(state, out);
        state.upgrade().ifPresent(it -> out.line("upgrade: %s", describe(it)));
        state.copySince()
                .ifPresent(it ->
                        out.line(
                                "copy of a backup since %s: %s",
                                it.truncatedTo(ChronoUnit.SECONDS), StoreCopy.CONSEQUENCE));
        state.purgingBehind()
                .ifPresent(it ->
                        out.line(
                                "purging: %s behind the clock, after an outage or a jump; it catches up by itself, or by 'culver cluster catch-up'",
                                PurgingDelay.text(it)));
        printHealth(state.health(), out);
    }

    private static String describe(ClusterState.UpgradeState upgrade) {
        if (upgrade.finalized()) {
            return "finalized";
        }
        return upgrade.obstacle()
                .map("not finalized, and "::concat)
                .orElse(
                        "not finalized; 'culver cluster finalize-upgrade' is due, and ends the rollback");
    }

    private static void printHealth(Health health, Output out) {
        health.processes().forEach(it -> out.line("%s", it.line()));
        health.faults().forEach(it -> out.line("missing %s", it.line()));
        health.symptoms().forEach(it -> out.line("unwell %s", it.line()));
        health.riskLines().forEach(it -> out.line("risk %s", it));
    }

    /** In lines of their own, as programs read the others. */
    private static void printVersions(ClusterState state, Output out) {
        state.version().ifPresent(it -> out.line("version of this node: %s", it));
        if (state.oneProcess()) {
            return;
        }
        BiConsumer<String, Optional<Version>> line =
                (process, version) ->
                        out.line(
                                "version of %s: %s",
                                process, version.map(Version::toString).orElse("unknown"));
        state.mailboxNodes().stream()
                .filter(it -> !it.answering() && it.state() != ClusterState.Readiness.DOWN)
                .forEach(it -> line.accept("mailbox node " + it.name(), it.version()));
        state.searchNodes().stream()
                .filter(ClusterState.SearchNode::ready)
                .forEach(it -> line.accept("search node " + it.name(), it.version()));
        state.frontEnds().stream()
                .filter(ClusterState.FrontEnd::responds)
                .forEach(it -> line.accept("front end " + it.name(), it.version()));
    }
}
