package io.culver.node.feature.standby;

import io.culver.model.Release;
import io.culver.node.admin.cluster.Upgrade;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.primary.PrimaryCommands;
import io.culver.node.feature.standby.store.Site;
import java.util.Optional;

/** The order of two sites: both are upgraded, and then the standby is finalized first. */
record SiteUpgrade(StandbyNode node, PrimaryCommands primary) implements Upgrade.OtherSite {
    @Override
    public Optional<String> obstacle() {
        Site site = node.here().site().current();
        if (site.role().isStandby() && !node.hasUpgradedPrimary()) {
            return Optional.of(
                    "the primary has not reported this release: upgrade and start it first");
        }
        if (site.role().isReplaced()
                || node.rows().standbyReport().mark().orElse(0) >= Release.latest().number()) {
            return Optional.empty();
        }
        // A standby that is only invited takes the mark when it joins.
        return site.standby()
                .filter(it -> it.token().isPresent())
                .map(it ->
                        "standby %s has not reported that it is finalized: run 'culver cluster finalize-upgrade' there first, and see that it follows"
                                .formatted(it.name()));
    }

    @Override
    public void awaitReport() {
        if (node.here().site().known().role().isStandby()) {
            node.askPrimary();
        } else {
            primary.awaitStandby();
        }
    }
}
