package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.node.cluster.ClusterState;
import io.culver.node.cluster.ShowCluster;
import java.util.List;
import java.util.Map;

/** The cluster in one picture. */
final class ClusterPage {
    static final List<Route> ROUTES = List.of(Route.get("/cluster", ClusterPage::show));

    private ClusterPage() {}

    private static Response show(Visit visit) {
        return draw(visit, visit.run(new ShowCluster()));
    }

    static Response draw(Visit visit, ClusterState cluster) {
        return visit.show("cluster", Map.of("cluster", cluster, "isWell", isWell(cluster)));
    }

    private static boolean isWell(ClusterState cluster) {
        return cluster.frontEnds().stream().allMatch(ClusterState.FrontEnd::responds)
                && cluster.mailboxNodes().stream()
                        .noneMatch(it -> it.state() == ClusterState.Readiness.DOWN)
                && cluster.searchNodes().stream().allMatch(ClusterState.SearchNode::ready)
                && cluster.store().responds()
                && cluster.store().nodes().stream().allMatch(ClusterState.StoreNode::up)
                && cluster.bucket().flatMap(ClusterState.BucketState::trouble).isEmpty();
    }
}
