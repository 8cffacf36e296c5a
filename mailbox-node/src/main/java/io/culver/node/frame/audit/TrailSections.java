package io.culver.node.frame.audit;

import static io.culver.storage.catalogue.Fate.Hold.EXPORTED;
import static io.culver.storage.catalogue.Fate.Pack.CARRIED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores of the history of access. */
public final class TrailSections {
    /** No journal: the name dates from a rule for standbys of 0.4, and is stored. */
    static final Section DAYS =
            new Section(
                    "journal-access ACCOUNT",
                    "day, the latest first",
                    "the history of access",
                    new Bound("92", "one a day"),
                    Fate.ofAccount(SHIPPED, CARRIED, EXPORTED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.alwaysEncrypted("the history of access"));

    /** The lines that version 0.4 has written: at most 50 for each account. */
    static final Section OF_0_4 =
            new Section(
                    "access-XYZ",
                    Section.ACCOUNT_ID,
                    "the history of access, in its first format",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(SHIPPED, CARRIED, EXPORTED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.encrypted("the history of access"));

    public static final List<Section> ALL = List.of(DAYS, OF_0_4);

    private TrailSections() {}
}
