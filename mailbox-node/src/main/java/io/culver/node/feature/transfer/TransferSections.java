package io.culver.node.feature.transfer;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Pack.DROPPED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.node.feature.transfer.move.MoveSections;
import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for accounts that follow another server. */
public final class TransferSections {
    static final Section EARLIER_SOURCES =
            new Section(
                    "import-source",
                    Section.ACCOUNT_ID,
                    "the server that the account follows, with its password",
                    new Bound(
                            "those stored without a hash",
                            "the same; only `account open --all` reads them"),
                    Fate.ofAccount(LOCAL, DROPPED, IGNORED, SKIPPED, Erasure.WITH_MAIL)
                            .onRename("old name"),
                    Secrecy.encrypted("sources of imports"));

    static final Section SOURCES =
            new Section(
                    "import-source/HASH",
                    Section.ACCOUNT_ID,
                    "the server that the account follows, with its password",
                    new Bound(
                            "a 1,024th of the accounts that follow a server",
                            "below 1,000 up to 100,000 openings a day"),
                    Fate.ofAccount(LOCAL, DROPPED, IGNORED, SKIPPED, Erasure.WITH_MAIL)
                            .onRename("old name"),
                    Secrecy.encrypted("sources of imports"));

    public static final List<Section> ALL =
            List.of(EARLIER_SOURCES, SOURCES, MoveSections.ARRIVING, MoveSections.REPLACED);

    private TransferSections() {}
}
