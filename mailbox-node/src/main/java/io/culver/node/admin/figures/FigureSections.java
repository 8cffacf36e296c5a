package io.culver.node.admin.figures;

import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for the figures. */
public final class FigureSections {
    static final Section DAY =
            new Section(
                    "figures",
                    "`day`",
                    "the figures of 48 hours, and the last report of each node",
                    Bound.readByName("1"),
                    Fate.ofInstallation(Fate.Standby.LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    static final Section SLICES =
            new Section(
                    "figures-of-slices",
                    "slice",
                    "the number of accounts, and the size of their mail",
                    new Bound("1,024", "none"),
                    Fate.ofInstallation(Fate.Standby.LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL = List.of(DAY, SLICES);

    private FigureSections() {}
}
