package io.culver.node.feature.past;

import static io.culver.storage.catalogue.Fate.Hold.EXPORTED;
import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.CARRIED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for mail that never arrived. */
public final class PastSections {
    /** Has the last day of each account, by which sweeping finds its records. */
    static final Section WITH_UNDELIVERED =
            new Section(
                    "undelivered/SLICE",
                    Section.ACCOUNT_ID,
                    "the records of mail that never arrived",
                    new Bound("N / 1,024", "accounts whose last day has expired"),
                    Fate.ofAccount(LOCAL, CARRIED, RETAINED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    static final Section UNDELIVERED =
            new Section(
                    "undelivered-to ACCOUNT",
                    "day",
                    "the records of mail that never arrived",
                    new Bound("one for each day of the retention, at most 367", "one a day"),
                    Fate.ofAccount(LOCAL, CARRIED, EXPORTED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.alwaysEncrypted("records of undelivered mail"));

    public static final List<Section> ALL = List.of(WITH_UNDELIVERED, UNDELIVERED);

    private PastSections() {}
}
