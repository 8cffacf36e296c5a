package io.culver.node.admin.domain;

import static io.culver.storage.catalogue.Fate.Rescue.AS_SETTING;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for the look and the audit of domains. */
public final class DomainSections {
    public static final Section BRAND =
            new Section(
                    "domain-brand @DOMAIN",
                    "`brand`, `logo`",
                    "the look and the logo",
                    Bound.readByName("2"),
                    Fate.ofDomain(SHIPPED, AS_SETTING, Erasure.WITH_DOMAIN),
                    Secrecy.SETTINGS);

    static final Section AUDIT =
            new Section(
                    "domain-audit @DOMAIN",
                    "page",
                    "the journal of what administrators have changed in 90 days",
                    new Bound("401, as a ring", "a 25th of the lines that have expired"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.WITH_DOMAIN).onRename("old name"),
                    Secrecy.alwaysEncrypted("audit trails of domains"));

    public static final List<Section> ALL = List.of(BRAND, AUDIT);

    private DomainSections() {}
}
