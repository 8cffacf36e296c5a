package io.culver.node.admin.attention;

import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for alarms. */
public final class AttentionSections {
    static final Section ALARMS =
            new Section(
                    "alarms @DOMAIN",
                    "`latest`",
                    "the latest suspicious logins; `DOMAIN` is empty for all domains",
                    Bound.readByName("1, with 50 alarms"),
                    Fate.ofDomain(LOCAL, SKIPPED, Erasure.WITH_DOMAIN).onRename("old name"));

    public static final List<Section> ALL = List.of(ALARMS);

    private AttentionSections() {}
}
