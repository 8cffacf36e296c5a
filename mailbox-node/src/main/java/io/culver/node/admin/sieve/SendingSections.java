package io.culver.node.admin.sieve;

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

/** What the registry stores for sending. */
public final class SendingSections {
    static final Section SENT =
            new Section(
                    "sent-XYZ",
                    Section.ACCOUNT_ID,
                    "the count of recipients in the last hour, and digests of its filters' addresses",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(LOCAL, CARRIED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.encrypted("counts of sent mail"));

    public static final List<Section> ALL = List.of(SENT);

    private SendingSections() {}
}
