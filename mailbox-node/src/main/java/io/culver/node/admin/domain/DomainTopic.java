package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.SuspendedDomains;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.DeletionIndex;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.QuotaLimits;
import io.culver.node.admin.group.GroupTopic;
import io.culver.node.feature.webhook.WebhookTopic;
import io.culver.node.frame.access.AccessTopic;
import io.culver.node.frame.access.Administrators;
import io.culver.node.frame.access.ConsoleConfig;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.record.DeclaredRows;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Domains with their limits. */
public record DomainTopic(
        HostedDomains domains,
        SuspendedDomains suspended,
        QuotaLimits standardQuota,
        Administrators administrators,
        DomainErasure erasure,
        DeclaredRows rows,
        WebhookTopic events,
        Brands brands,
        DomainAudit audit,
        StoredFiles files,
        StoreCopy copy,
        boolean hasSingleSignOn,
        ConsoleConfig console)
        implements Topic {
    /** How soon a node notices that it has become the one that deletes old lines. */
    private static final Duration BETWEEN_CHECKS = Duration.ofMinutes(5);

    public static final Commands<DomainTopic> COMMANDS =
            new Commands<>(
                    List.of(
                            AddDomain.class,
                            ChangeDomain.class,
                            ShowDomain.class,
                            ListDomains.class,
                            SuspendDomain.class,
                            ResumeDomain.class,
                            RemoveDomain.class,
                            RecountDomains.class,
                            SetBrand.class,
                            ShowLook.class,
                            ShowServers.class,
                            ShowDnsRecords.class,
                            ShowDomainAudit.class),
                    Map.of("domain", "Gives domains a standard quota and limits."));

    public static DomainTopic of(
            MailboxService core,
            AccessTopic access,
            StoredFiles files,
            GroupTopic groups,
            DeclaredRows rows) {
        Registry registry = core.accounts().store().registry();

        Gauge.builder("culver_suspended_domains", core.accounts().caches().suspended()::count)
                .register(core.node().meters());
        return new DomainTopic(
                core.accounts().domains(),
                core.accounts().caches().suspended(),
                core.config().standardQuota(),
                access.administrators(),
                new DomainErasure(
                        core.accounts().domains(),
                        core.accounts().accounts(),
                        core.accounts().caches().addresses(),
                        access.dismissals(),
                        new AliasErasure(
                                core.accounts().domains(), core.accounts().accounts(), registry),
                        groups.erasure(),
                        groups.index(),
                        new DeletionIndex(core.accounts().store().registry())),
                rows,
                access.events(),
                new Brands(registry),
                new DomainAudit(registry, core.accounts().domains(), core.node().clock()),
                files,
                core.copy(),
                access.codeFlow().isPresent(),
                access.config());
    }

    @Override
    public List<Round> rounds() {
        return List.of(
                erasure.aliases().round(),
                Round.every(Journal.BETWEEN_EXPIRIES, "old-audit-lines", this::expire),
                Round.every(DomainLimits.BETWEEN_SETTLINGS, "ledgers", this::settle)
                        .lengthy()
                        .firstAfter(DomainLimits.BETWEEN_SETTLINGS));
    }

    private void settle(Pass pass) {
        if (pass.leads() && !copy.isHeld()) {
            domains.settleAbandoned(pass::giveWay);
        }
    }

    private void expire(Pass pass) {
        if (pass.leads() && !copy.isHeld()) {
            audit.expireAll(pass::giveWay);
        } else {
            pass.nextAfter(BETWEEN_CHECKS);
        }
    }
}
