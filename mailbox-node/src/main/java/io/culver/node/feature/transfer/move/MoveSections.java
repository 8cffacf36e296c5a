package io.culver.node.feature.transfer.move;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;

/** What the registry stores for accounts that arrive. */
public final class MoveSections {
    public static final Section ARRIVING =
            new Section(
                    "arriving-XYZ",
                    Section.ACCOUNT_ID,
                    "the legal holds of an unfinished arrival",
                    Bound.readByName("few"),
                    Fate.ofAccount(
                            Fate.Standby.LOCAL,
                            Fate.Pack.STAYS,
                            IGNORED,
                            SKIPPED,
                            Erasure.WITH_MAIL),
                    Secrecy.HOLDS);

    /** It outlasts the rows that the arrival deletes. */
    public static final Section REPLACED =
            new Section(
                    "replaced-XYZ",
                    Section.ACCOUNT_ID,
                    "the demands and links of an account that an unpack is replacing; digests of its shares and filters",
                    Bound.readByName("few"),
                    Fate.ofAccount(
                            Fate.Standby.LOCAL,
                            Fate.Pack.STAYS,
                            IGNORED,
                            SKIPPED,
                            Erasure.WITH_LOG),
                    Secrecy.encrypted("what an unpack replaces").by(Section.Key.OWNERS_KEY));

    private MoveSections() {}
}
