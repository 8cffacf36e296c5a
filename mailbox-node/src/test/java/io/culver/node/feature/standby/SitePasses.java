package io.culver.node.feature.standby;

import io.culver.node.feature.standby.follower.Comparison;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.follower.StandbyPass;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.runtime.Parallel;

/** The work of a standby's rounds, for tests of other packages. */
public final class SitePasses {
    private SitePasses() {}

    /** Does nothing unless the site follows a primary that answers. */
    public static void catchUp(StandbyTopic site) {
        StandbyNode node = site.node();
        if (node.here().site().current().role() != SiteRole.STANDBY) {
            return;
        }
        try {
            Parallel.inTurn(() -> catchUp(node));
        } catch (LinkFailure _) { // the next pass tries again
        }
    }

    private static void catchUp(StandbyNode node) {
        Runnable pass = () -> new StandbyPass(node, SimulatedSite.ALL).run(_ -> {});
        pass.run();
        while (!node.rows().completeness().isCompared()) {
            if (!new Comparison(node).step(SimulatedSite.ALL)) {
                pass.run();
            }
        }
        pass.run();
        pass.run();
    }
}
