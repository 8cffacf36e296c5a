package io.culver.node.feature.hold.store;

import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores of matters. The holds themselves are the core's. */
public final class HoldSections {
    private static final Fate WITH_HOLD =
            Fate.ofInstallation(SHIPPED, SKIPPED, Erasure.byTopic("when the legal hold ends"));

    static final Section MATTERS =
            new Section(
                    "matters",
                    "domain and name",
                    "the id of a matter of legal holds",
                    new Bound("all open matters", "those that have ended"),
                    WITH_HOLD,
                    Secrecy.HOLDS);

    static final Section ACCOUNTS =
            new Section(
                    "matter-accounts ID",
                    "id of an account",
                    "its last known name",
                    new Bound("1,000", "the holds that have ended"),
                    WITH_HOLD,
                    Secrecy.encrypted("the records of matters"));

    public static final Section ACTIONS =
            new Section(
                    "matter-actions ID",
                    "number",
                    "who did what in the matter",
                    new Bound("one for each action", "none"),
                    WITH_HOLD,
                    Secrecy.alwaysEncrypted("the records of matters"));

    static final Section REQUESTS =
            new Section(
                    "matter-requests ID",
                    "number",
                    "a request and its approval",
                    new Bound(
                            "20 open ones of each officer, and those used in a week",
                            "the matter's earlier ones"),
                    WITH_HOLD,
                    Secrecy.alwaysEncrypted("the records of matters"));

    public static final List<Section> ALL = List.of(MATTERS, ACCOUNTS, ACTIONS, REQUESTS);

    private HoldSections() {}
}
