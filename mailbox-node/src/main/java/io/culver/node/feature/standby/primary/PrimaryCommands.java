package io.culver.node.feature.standby.primary;

import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Pause;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What an operator does at a primary. Each command can be repeated after a failure. */
public record PrimaryCommands(
        SiteStore here, SiteNetwork network, NodeEnvironment node, Pause pause) {
    /**
     * A new invitation for the same name replaces the standby. That of a former primary is for its
     * rescue.
     */
    public Invitation add(String name) {
        if (!network.hasPort()) {
            throw new MailException(
                    MailError.CANNOT,
                    "This node has no port for a standby: start it with --site-port, or set culver.site.port");
        }
        String secret = Invitation.newPart(node.random());
        String installation = Invitation.newPart(node.random());
        var standby =
                new Site.Standby(
                        name, node.clock().instant(), Invitation.hash(secret), Optional.empty());
        requireRoom(here.site().current(), name);
        here.plain().marks().markAsSite();
        here.names().beginRecording();
        Site site = here.site().update(stored -> withStandby(stored, standby, installation));
        here.site().awaitNotice(pause);
        here.rows().updateStandbyReport(_ -> SiteRows.StandbyReport.NONE);
        return new Invitation(
                site.installation().orElseThrow(),
                here.rows().portKey(network).fingerprint(),
                secret);
    }

    /** A site that has had a standby before keeps its installation. */
    private static Site withStandby(Site site, Site.Standby standby, String newInstallation) {
        requireRoom(site, standby.name());
        String installation = site.installation().orElse(newInstallation);
        return site.withStandby(Optional.of(standby)).in(Optional.of(installation), site.term());
    }

    private static void requireRoom(Site site, String name) {
        if (site.role().isReplaced()) {
            return;
        }
        Optional<Site.Standby> other =
                site.require("only a primary can have a standby", SiteRole.PRIMARY)
                        .standby()
                        .filter(standby -> !standby.name().equals(name));
        if (other.isPresent()) {
            throw new MailException(
                    MailError.LIMIT,
                    "A primary can have one standby, and this one has " + other.get().name());
        }
    }

    /**
     * Takes over the rescues that only the standby knows of. Version 0.4 did not record the end of
     * a rescue, so that of this site's own promotion ends when the former primary turns out to
     * follow.
     */
    void learnFromStandby(String standby, List<FormerPrimary> due) {
        String own = here.rows().portKey(network).fingerprint();
        int term = here.site().known().term();
        here.formers().merge(due.stream().filter(it -> it.isDue() && it.term() <= term).toList());
        Optional<Instant> promoted = here.site().known().promotion().map(Site.Promotion::time);
        for (FormerPrimary it : here.formers().due()) {
            if (it.site().equals(own)
                    || (it.site().equals(standby) && promoted.equals(Optional.of(it.replaced())))) {
                here.formers().end(it.site(), FormerPrimary.Standing.RESCUED);
            }
        }
    }

    public void remove(String name) {
        here.site().update(site -> withoutStandby(site, name));
        here.site().awaitNotice(pause);
    }

    private static Site withoutStandby(Site site, String name) {
        Optional<Site.Standby> standby =
                site.require("only a primary can remove its standby", SiteRole.PRIMARY).standby();
        if (standby.isEmpty() || !standby.get().name().equals(name)) {
            throw new MailException(MailError.NO_SUCH_TARGET, "No standby has the name " + name);
        }
        return site.withStandby(Optional.empty());
    }

    /**
     * Returns once no log can change any more.
     *
     * @param requireIdle fails while the site has work that is not shipped
     */
    public void demote(Runnable requireIdle) {
        if (here.site().current().serves()) {
            requireFollowed();
            requireIdle.run();
        }
        String demotion = Long.toHexString(node.random().nextLong());
        Site begun = here.site().update(site -> demoting(site, demotion));
        if (begun.role() == SiteRole.DEMOTED) {
            return;
        }
        settle();
        here.site().update(site -> demoted(site, begun.demotion()));
    }

    /** A repeated command continues the demotion that has begun. */
    private static Site demoting(Site site, String newDemotion) {
        if (site.serves()) {
            return site.with(SiteRole.DEMOTING, Optional.of(newDemotion));
        }
        return site.require("only a primary can be demoted", SiteRole.DEMOTING, SiteRole.DEMOTED);
    }

    private static Site demoted(Site site, Optional<String> demotion) {
        if (!site.demotion().equals(demotion)) {
            throw new MailException(MailError.CANNOT, "The demotion was cancelled");
        }
        return site.role() == SiteRole.DEMOTING ? site.with(SiteRole.DEMOTED) : site;
    }

    /** Returns once no log can change, at a site that has stopped serving. */
    void settle() {
        here.site().awaitNotice(pause);
        try (AccountOwners owners =
                Renewals.owners(
                        here.plain(), node.threads().calls(), node.clock(), node.random())) {
            Parallel.forEach(
                    SiteLimits.AT_ONCE,
                    here.changes().list(_ -> true, Integer.MAX_VALUE),
                    account -> fence(account, owners));
        }
    }

    /** A node may be paused between its position and its commit. */
    private void fence(AccountId account, AccountOwners owners) {
        here.changes()
                .lastBase(account)
                .flatMap(base ->
                        here.plain()
                                .accountLog()
                                .head(account)
                                .filter(head -> head.isOpen() && !head.seq().isAfter(base)))
                .ifPresent(owners.shipped(account)::fence);
    }

    private void requireFollowed() {
        if (here.site().known().standby().isEmpty()) {
            throw new MailException(
                    MailError.CANNOT, "This site has no standby that could take over");
        }
        SiteRows.StandbyReport report = here.rows().standbyReport();
        if (report.complete()
                .filter(time -> time.plus(SiteLimits.SWITCH_LAG).isAfter(node.clock().instant()))
                .isEmpty()) {
            throw new MailException(
                    MailError.CANNOT,
                    "The standby is more than a minute behind: see 'culver site status' there");
        }
        if (report.leftOut() > 0) {
            throw new MailException(
                    MailError.CANNOT,
                    "The standby leaves out %s accounts or records: 'culver site status' there names them"
                            .formatted(report.leftOut()));
        }
    }

    public void cancelDemotion() {
        here.site().update(PrimaryCommands::withoutDemotion);
    }

    private static Site withoutDemotion(Site site) {
        String rule = "a demotion can be cancelled only until the standby is promoted";
        return site.require(rule, SiteRole.PRIMARY, SiteRole.DEMOTING, SiteRole.DEMOTED)
                .with(SiteRole.PRIMARY, Optional.empty());
    }

    /**
     * Waits for a while until the standby has called, as it may have been promoted while this site
     * was down.
     */
    public void awaitStandby() {
        Duration step = Duration.ofMillis(100);
        Instant before = here.rows().standbyReport().time();
        for (Duration left = SiteLimits.START_WAIT;
                left.isPositive()
                        && here.site().current().serves()
                        && here.rows().standbyReport().time().equals(before);
                left = left.minus(step)) {
            pause.forAbout(step);
        }
    }
}
