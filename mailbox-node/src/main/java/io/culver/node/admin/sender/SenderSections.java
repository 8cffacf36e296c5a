package io.culver.node.admin.sender;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Rescue.AS_SETTING;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores about senders. */
public final class SenderSections {
    /** No journal: the name dates from a rule for standbys of 0.4, and is stored. */
    public static final Section DELEGATES =
            new Section(
                    "journal-senders-XYZ",
                    Section.ACCOUNT_ID,
                    "rights to send under another account's addresses",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(
                            Fate.Standby.SHIPPED,
                            Fate.Pack.DROPPED,
                            IGNORED,
                            AS_SETTING,
                            Erasure.WITH_MAIL),
                    Secrecy.NAMES);

    public static final List<Section> ALL = List.of(DELEGATES);

    private SenderSections() {}
}
