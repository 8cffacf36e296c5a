package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.storage.catalogue.Fate;
import io.culver.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * Gives a site a standby, lets that take over, and takes the role back. The model expects nothing
 * else afterwards.
 */
record SiteSwitch(Desk desk, Site site, MasterKeyFile masters) {
    boolean run(Path data, boolean isForced) throws IOException {
        desk.story.add(
                site + (isForced ? ": is lost, and returns" : ": switches to a standby and back"));
        Eventually.eventually(
                () -> site.must("cluster status").contains("tasks: 0 running, 0 waiting"));
        try (Site standby = desk.openStandby(data, masters.settings(true))) {
            standby.must(site.invite());
            site.awaitStandby();
            Predicate<Fate> isShipped = it -> it.standby() == Fate.Standby.SHIPPED;
            assertEquals(site.rows().with(isShipped), standby.rows().with(isShipped));
            for (Expected it : site.all(false)) {
                assertEquals(
                        site.rows().record(it.name()).credentials(),
                        standby.rows().record(it.name()).credentials());
            }
            standby.must("site pause");
            assertTrue(
                    desk.run(
                            site,
                            "site status",
                            _ -> {})); // with a client's message, which the standby lacks
            if (isForced) {
                standby.must("site promote --force");
                standby.must("site confirm");
                standby.must("site rescue");
            } else {
                desk.any(site.all(false))
                        .ifPresent(it -> standby.must("site reinit --discard " + it.name()));
                standby.must("site resume");
                hand(site, standby);
            }
            standby.accounts.putAll(site.accounts);
            assertTrue(desk.run(standby, "site status", _ -> {}));
            site.accounts.putAll(standby.accounts);
            site.must(standby.invite() + " --allow-plain");
            hand(standby, site);
        }
        var _ = site.invite();
        return desk.run(site, "site remove other", _ -> {});
    }

    static void hand(Site primary, Site standby) {
        primary.awaitStandby();
        primary.must("site demote");
        standby.must("site promote");
    }
}
