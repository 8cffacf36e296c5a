package io.culver.mailbox.store;

import static io.culver.storage.catalogue.Fate.Pack.STAYS;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for the core of a mailbox node. */
public final class CoreSections {
    public static final Section STORE =
            new Section(
                    "store",
                    "a fact",
                    "whether the store is a copy; its last backup and restore; which indexes are complete",
                    Bound.readByName("6"),
                    Fate.ofInstallation(LOCAL, Erasure.NAMES_NOBODY));

    public static final Section MOVED =
            new Section(
                    "moved-XYZ",
                    Section.ACCOUNT_ID,
                    "none: the account had been moved away when it was deleted",
                    Bound.readByName("N / 4,096 at most"),
                    Fate.ofAccount(SHIPPED, STAYS, Erasure.WITH_MAIL));

    public static final List<Section> ALL = List.of(STORE, MOVED);

    private CoreSections() {}
}
