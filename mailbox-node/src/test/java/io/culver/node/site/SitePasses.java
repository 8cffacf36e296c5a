package io.culver.node.site;

import io.culver.node.site.link.LinkFailure;
import io.culver.node.site.link.SiteRole;
import io.culver.node.site.link.Together;
import io.culver.node.site.standby.Comparison;
import io.culver.node.site.standby.StandbyNode;
import io.culver.node.site.standby.StandbyPass;

/** The work of a standby's rounds, for tests of other packages. */
public final class SitePasses {
    private SitePasses() {}

    /** Does nothing unless the site follows a primary that answers. */
    public static void catchUp(SiteTopic site) {
        StandbyNode node = site.node();
        if (node.here().site().current().role() != SiteRole.STANDBY) {
            return;
        }
        try {
            Together.inTurn(() -> catchUp(node));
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
