package io.culver.node.feature.backup;

import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.STAYS;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for a restore. */
public final class BackupSections {
    public static final Section RESTORED =
            new Section(
                    "restored-XYZ",
                    Section.ACCOUNT_ID,
                    "where its log ended in the backup",
                    Bound.readByName("N / 4,096; the next restore uses them again"),
                    Fate.ofAccount(LOCAL, STAYS, RETAINED, SKIPPED, Erasure.WITH_LOG)
                            .inNewLife("written"),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL = List.of(RESTORED);

    private BackupSections() {}
}
