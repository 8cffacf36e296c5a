package io.culver.node.admin.recipient;

import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for mail that waits. */
public final class RecipientSections {
    static final Section PERIOD =
            new Section(
                    "waiting-period",
                    "`restore`",
                    "since when mail for unknown addresses waits",
                    Bound.readByName("1"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    static final Section ADDRESSES =
            new Section(
                    "waiting-addresses/PART",
                    "`all`",
                    "unknown addresses whose mail waits",
                    Bound.readByName("1"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("when mail stops waiting")),
                    Secrecy.encrypted("unknown addresses whose mail waits"));

    public static final List<Section> ALL = List.of(PERIOD, ADDRESSES);

    private RecipientSections() {}
}
