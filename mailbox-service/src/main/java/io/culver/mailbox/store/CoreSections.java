package io.culver.mailbox.store;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.STAYS;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Rescue.WITH_ACCOUNT;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for the core of a mailbox node. */
public final class CoreSections {
    public static final Section STORE =
            new Section(
                    "store",
                    "a fact",
                    "whether it is a copy, and sweeps; its heartbeat, last backup and restore; fingerprints; common keys; complete indexes",
                    Bound.readByName("12"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.KEYS);

    public static final Section MOVED =
            new Section(
                    "moved-XYZ",
                    Section.ACCOUNT_ID,
                    "none: the account had been moved away when it was deleted",
                    Bound.readByName("N / 4,096 at most"),
                    Fate.ofAccount(SHIPPED, STAYS, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    /** Nothing of an account is deleted while it has this row, whatever the row says. */
    public static final Section HOLD =
            new Section(
                    "hold-XYZ",
                    Section.ACCOUNT_ID,
                    "its legal holds",
                    new Bound("N / 4,096 at most", "the holds that have ended"),
                    Fate.ofAccount(
                            SHIPPED,
                            Fate.Pack.REBUILT,
                            RETAINED,
                            WITH_ACCOUNT,
                            Erasure.byTopic("when its last hold has ended")),
                    Secrecy.HOLDS);

    /** Has the same effect as {@link #HOLD}, and the primary cannot delete it. */
    public static final Section LINGERING_HOLD =
            new Section(
                    "lingering-hold-XYZ",
                    Section.ACCOUNT_ID,
                    "how long a standby still obeys a released hold",
                    new Bound("N / 4,096 at most", "the holds that have ended"),
                    Fate.ofAccount(
                            LOCAL,
                            STAYS,
                            RETAINED,
                            SKIPPED,
                            Erasure.byTopic("when its last hold has ended")),
                    Secrecy.HOLDS);

    public static final Section SETTING_TIME =
            new Section(
                    "setting-time-HASH",
                    "`last`",
                    "on Cassandra: the last timestamp for settings of these accounts, in eight octets",
                    Bound.readByName("1"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    /** Only {@code encryption retire} deletes these rows. */
    public static final Section DATA_KEY =
            new Section(
                    "data-key-XYZ",
                    Section.ACCOUNT_ID,
                    "its data key, encrypted with master keys, as in `keys.proto`",
                    new Bound("N / 4,096", "the accounts that were shredded"),
                    Fate.ofAccount(
                            LOCAL,
                            STAYS,
                            RETAINED,
                            SKIPPED,
                            Erasure.byTopic("when its master keys are retired")),
                    Secrecy.KEYS);

    /** Only the layer that encrypts sees these rows. */
    public static final Section HIDDEN =
            new Section(
                    "hidden DIGEST",
                    "keyed hashes of a word",
                    "in an encrypted store: a row of the index of people",
                    new Bound(
                            "those of its plain section",
                            "the same; all after a rotation, when nothing reads them"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("with the plain row")),
                    Secrecy.HASHES);

    public static final Section HIDDEN_KEY =
            new Section(
                    "hidden-key",
                    "fingerprints of a master key and of the key",
                    "the data key of `hidden DIGEST`, encrypted with that master key",
                    new Bound("1, and 2 during a rotation", "one for each rotation"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.KEYS);

    public static final List<Section> ALL =
            List.of(HIDDEN, HIDDEN_KEY, STORE, MOVED, HOLD, LINGERING_HOLD, SETTING_TIME, DATA_KEY);

    private CoreSections() {}
}
