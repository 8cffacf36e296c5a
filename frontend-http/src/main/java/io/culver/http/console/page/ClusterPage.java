package io.culver.http.console.page;

import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.MailException;
import io.culver.node.admin.cluster.ClusterState;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cluster in one picture. */
final class ClusterPage {
    static final List<Route> ROUTES = List.of(Route.get("/cluster", ClusterPage::show));

    private ClusterPage() {}

    private static Response show(Visit visit) {
        return draw(visit, visit.run(new ShowCluster()), site(visit));
    }

    /** Absent without a standby. The page is needed most while the store is away. */
    static Optional<SiteStatus> site(Visit visit) {
        return status(visit).filter(it -> it.standby().isPresent());
    }

    static Optional<SiteStatus> status(Visit visit) {
        try {
            return Optional.of(visit.run(new ShowSite()));
        } catch (MailException | StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    static Response draw(Visit visit, ClusterState cluster, Optional<SiteStatus> site) {
        return visit.show("cluster", Map.of("cluster", cluster, "site", site));
    }

    static boolean isWell(ClusterState cluster) {
        return cluster.health().faults().isEmpty()
                && cluster.health().symptoms().isEmpty()
                && cluster.health().risks().isEmpty();
    }
}
