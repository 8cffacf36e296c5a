package io.culver.node.feature.notice;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Pack.CARRIED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for notices of lost mail. */
public final class NoticeSections {
    static final Section NOTICE =
            new Section(
                    "notice-XYZ",
                    Section.ACCOUNT_ID,
                    "the time of the last notice of a loss",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(LOCAL, CARRIED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL = List.of(NOTICE);

    private NoticeSections() {}
}
