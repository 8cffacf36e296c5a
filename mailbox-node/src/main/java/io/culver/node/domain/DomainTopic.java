package io.culver.node.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.model.QuotaLimits;
import io.culver.node.access.AccessTopic;
import io.culver.node.access.Administrators;
import io.culver.node.access.Dismissals;
import io.culver.node.api.Commands;
import io.culver.node.api.StoredFiles;
import io.culver.node.api.Topic;
import io.culver.node.event.EventTopic;
import java.util.List;
import java.util.Map;

/** Domains with their limits. */
public record DomainTopic(
        HostedDomains domains,
        QuotaLimits standardQuota,
        Administrators administrators,
        Dismissals dismissals,
        EventTopic events,
        Brands brands,
        DomainAudit audit,
        StoredFiles files,
        boolean hasSingleSignOn)
        implements Topic {
    public static final Commands<DomainTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddDomain.class,
                            ChangeDomain.class,
                            ShowDomain.class,
                            ListDomains.class,
                            RemoveDomain.class,
                            RecountDomains.class,
                            SetBrand.class,
                            ShowLook.class,
                            ShowDomainAudit.class),
                    Map.of("domain", "Gives domains a standard quota and limits."));

    public static DomainTopic of(MailboxService core, AccessTopic access, StoredFiles files) {
        Registry registry = core.accounts().store().registry();

        return new DomainTopic(
                core.accounts().domains(),
                core.config().standardQuota(),
                access.administrators(),
                access.dismissals(),
                access.events(),
                new Brands(registry),
                new DomainAudit(registry, core.accounts().domains(), core.node().clock()),
                files,
                access.codeFlow().isPresent());
    }
}
