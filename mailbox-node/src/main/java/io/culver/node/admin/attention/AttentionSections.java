package io.culver.node.admin.attention;

import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for alarms. */
public final class AttentionSections {
    static final Section ALARMS =
            new Section(
                    "alarms @DOMAIN",
                    "`latest`; `older-` and a time",
                    "the latest suspicious logins; `DOMAIN` is empty for all domains",
                    new Bound(
                            "201, with about 50 alarms each",
                            "a 50th of the alarms that have expired"),
                    Fate.ofDomain(LOCAL, SKIPPED, Erasure.WITH_DOMAIN).onRename("old name"),
                    Secrecy.encrypted("the list of login alarms").by(Section.Key.OWNERS_KEY));

    public static final List<Section> ALL = List.of(ALARMS);

    private AttentionSections() {}
}
