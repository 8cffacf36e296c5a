package io.culver.node.feature.standby.store;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.STAYS;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for a pair of sites. */
public final class SiteSections {
    static final Section SITE =
            new Section(
                    "site",
                    "a fact",
                    "the role; the key of the port; how to call other sites; due rescues",
                    Bound.readByName("5"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.SETTINGS);

    static final Section NOTICE =
            new Section(
                    "site-notice",
                    "`last`",
                    "a number that rises before nodes must know a new role",
                    Bound.readByName("1"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);
    static final Section SUSPENSION =
            new Section(
                    "site-suspension",
                    "`suspension`; a digest",
                    "that shipped rights are suspended; secrets that were made since",
                    new Bound(
                            "the tokens and keys made during a suspension",
                            "those of the last one"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.SETTINGS);

    static final Section PASSES =
            new Section(
                    "site-passes",
                    "`heard`, `completeness`, `reinit`",
                    "what the primary has heard; how far the standby is",
                    Bound.readByName("3"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    static final Section LEFT_OUT =
            new Section(
                    "site-left-out/PART",
                    "id of an account or a record",
                    "why the standby lacks it",
                    new Bound(
                            "about 1,000", "a 32nd of the accounts that were left out in ten days"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("in the next pass"))
                            .onRename("old name"),
                    Secrecy.encrypted("the list of what a standby lacks"));

    static final Section USED =
            new Section(
                    "site-used-XYZ",
                    Section.ACCOUNT_ID,
                    "where its log ended at its first use after a forced promotion",
                    Bound.readByName("N / 4,096; the next forced promotion uses them again"),
                    Fate.ofAccount(LOCAL, STAYS, IGNORED, SKIPPED, Erasure.leaves("the id")),
                    Secrecy.NUMBERS);

    static final Section RESCUED =
            new Section(
                    "site-rescued-XYZ",
                    Section.ACCOUNT_ID,
                    "up to where the other site has rescued its log",
                    Bound.readByName("N / 4,096 at most"),
                    Fate.ofAccount(LOCAL, STAYS, RETAINED, SKIPPED, Erasure.WITH_LOG),
                    Secrecy.NUMBERS);

    static final Section LATER =
            new Section(
                    "site-changed ACCOUNT",
                    "a part, such as the password",
                    "the term of a change while a rescue was due; other records have derived ids",
                    new Bound("the names, groups and credentials that were changed then", "none"),
                    Fate.ofAccount(SHIPPED, STAYS, RETAINED, SKIPPED, Erasure.WITH_LOG),
                    Secrecy.NAMES);

    public static final Section RESCUE =
            new Section(
                    "site-rescue",
                    "`rescue`",
                    "where an interrupted rescue resumes",
                    Bound.readByName("1"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.WORK);

    static final Section CHANGED_KEYS =
            new Section(
                    "site-key-XYZ",
                    "id of a record",
                    "the key of a changed record that waits for the standby",
                    Bound.readByName("a 4,096th of those records"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("in the next pass")),
                    Secrecy.encrypted("the list of what a standby lacks"));

    public static final List<Section> ALL =
            List.of(
                    SITE,
                    NOTICE,
                    SUSPENSION,
                    PASSES,
                    LEFT_OUT,
                    USED,
                    RESCUED,
                    LATER,
                    RESCUE,
                    CHANGED_KEYS);

    private SiteSections() {}
}
