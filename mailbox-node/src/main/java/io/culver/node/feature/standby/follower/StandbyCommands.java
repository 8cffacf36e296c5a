package io.culver.node.feature.standby.follower;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.KnownSite;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.webhook.feed.LostEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What an operator does at a standby. Each command can be repeated after a failure. */
public record StandbyCommands(StandbyNode node) {
    private static final Duration POLL = Duration.ofMillis(100);

    private KnownSite site() {
        return node.here().site();
    }

    public void follow(String address, Invitation invitation, boolean allowsPlain) {
        Site before = site().current();
        requireMayFollow(before, invitation);
        SiteNetwork.Link link = node.linkBy(invitation, address);
        Primary.State state;
        List<FormerPrimary> formers;
        try (Primary primary = node.config().network().connect(link)) {
            state = primary.steer(Primary.Action.JOIN, invitation.secret());
            formers = primary.formerPrimaries(Optional.empty(), List.of());
        }
        node.requireFollowable(state);
        if (state.isEncrypted() && !allowsPlain && !node.here().isEncrypted()) {
            throw new MailException(
                    MailError.CANNOT,
                    "The primary is encrypted, and this site is not: run 'culver encryption enable' here first, or give --allow-plain");
        }
        String own = node.fingerprint();
        if (formers.stream().anyMatch(it -> it.isDue() && it.site().equals(own))) {
            throw new MailException(
                    MailError.CANNOT,
                    "That primary may lack mail of this site: first run 'culver site rescue' there, or give the rescue up");
        }
        if (node.core().secrets().keys().open(state.keyProbe(), new byte[0]).isEmpty()) {
            throw new MailException(
                    MailError.CANNOT,
                    "This site lacks the primary's first key of culver.mailbox.credential-keys: copy that file, and restart");
        }
        if (before.installation().isEmpty()) {
            // A new store is finalized, and could not go back with its primary.
            node.here().plain().marks().lowerTo(Release.ofMark(state.mark()));
        }
        node.here().plain().marks().markAsSite();
        node.here().names().beginRecording();
        node.here().formers().note();
        new FormerSites(node).learn(formers, Instant.MIN);
        if (state.suspends()) {
            node.here().suspension().begin();
        }
        if (!node.rows().link().map(SiteNetwork.Link::token).equals(Optional.of(link.token()))
                || !before.role().isStandby()) {
            // Two sites can have the same term, each with changes that the other lacks.
            boolean isSamePrimary =
                    state.term() == before.term()
                            && node.rows()
                                    .link()
                                    .map(SiteNetwork.Link::fingerprint)
                                    .equals(Optional.of(link.fingerprint()));
            forgetProgress(before.role().isStandby() && isSamePrimary);
        }
        node.rows().setLink(Optional.of(link));
        site().update(it -> {
            requireMayFollow(it, invitation);
            return Site.ALONE
                    .with(SiteRole.STANDBY)
                    .in(Optional.of(invitation.installation()), state.term());
        });
    }

    private void forgetProgress(boolean keepsTime) {
        if (keepsTime) {
            node.rows().advance(Completeness::doubted);
            return;
        }
        node.rows().advance(StandbyCommands::restarted);
        node.rows()
                .allLeftOut()
                .forEach(row -> node.rows().updateLeftOut(row.key(), _ -> Optional.empty()));
    }

    /** The new epoch keeps a pass that still runs from storing its time. */
    private static Completeness restarted(Completeness before) {
        Completeness none = Completeness.NONE;
        return new Completeness(before.epoch() + 1, none.parts(), none.cursors(), Optional.empty());
    }

    private void requireMayFollow(Site site, Invitation invitation) {
        if (node.core().copy().since().isPresent()) {
            throw new MailException(
                    MailError.CANNOT,
                    "This store is a copy of a backup: a standby begins with an empty store");
        }
        if (site.installation().isEmpty()) {
            requireEmpty();
            return;
        }
        if (!site.installation().get().equals(invitation.installation())) {
            throw new MailException(
                    MailError.CANNOT, "The invitation is of another installation than this site");
        }
        site.require(
                site.role() == SiteRole.FENCED
                        ? "first run 'culver site rescue' at the new primary"
                        : "it can follow once its standby is promoted",
                SiteRole.HANDED_OVER,
                SiteRole.RESCUED,
                SiteRole.STANDBY,
                SiteRole.PAUSED);
    }

    private void requireEmpty() {
        AccountDirectory directory = node.here().plainAccounts().directory();
        Consumer<DirectoryEntry> refuse =
                it -> {
                    throw new MailException(
                            MailError.CANNOT,
                            "A standby begins with an empty store, and this one has the account "
                                    + it.login());
                };
        directory.forEach(refuse);
        directory.forEachDeletion(it -> refuse.accept(it.entry()));
    }

    public void setPaused(boolean isPaused) {
        site().update(it -> requireStandby(it).with(isPaused ? SiteRole.PAUSED : SiteRole.STANDBY));
        if (isPaused) {
            site().awaitNotice(node::pause);
        }
    }

    @CanIgnoreReturnValue
    private static Site requireStandby(Site site) {
        return site.require("this command is for a standby", SiteRole.STANDBY, SiteRole.PAUSED);
    }

    /** Takes over from a demoted primary, after a last pass. */
    public Site promote() {
        Site before = site().current();
        if (before.serves() && before.wasForced()) {
            throw new MailException(
                    MailError.CANNOT,
                    "This site is the primary already, by force: see 'culver site status' for what it may lack");
        }
        if (before.serves() && before.promotion().isPresent()) {
            return before;
        }
        before.require(
                "only a standby that follows can be promoted without --force", SiteRole.STANDBY);
        Primary primary = node.primary();
        Primary.State state = primary.steer(Primary.Action.STATE, "");
        if (state.role() != SiteRole.DEMOTED && state.role() != SiteRole.HANDED_OVER) {
            throw new MailException(
                    MailError.CANNOT,
                    "The other site is "
                            + state.role().words()
                            + ": first run 'culver site demote' there");
        }
        for (Duration left = SiteLimits.SWITCH_LAG;
                !hasAll(state.demotion());
                left = left.minus(POLL)) {
            if (left.isNegative()) {
                throw new MailException(
                        MailError.CANNOT,
                        "The standby still lacks something: see 'culver site status', or run 'culver site demote --cancel' at the primary");
            }
            node.pause(POLL);
        }
        long gap = primary.steer(Primary.Action.HAND_OVER, state.demotion().orElseThrow()).gap();
        node.core().heartbeat().inherit(gap);
        node.here().suspension().follow(state.suspends());
        new FormerSites(node).inherit(primary, node.rows().link().orElseThrow().fingerprint());
        var promotion =
                new Site.Promotion(
                        node.now(), node.rows().completeness().time(), Site.Numbers.KEPT);
        return site().update(it -> requireStandby(it).with(SiteRole.PRIMARY).with(promotion));
    }

    private boolean hasAll(Optional<String> demotion) {
        return node.rows().completeness().parts().stream()
                        .allMatch(it -> it.demotion().equals(demotion))
                && node.rows().allLeftOut().findAny().isEmpty();
    }

    /**
     * Takes over with what this site has. A former primary knows of no time up to which it is
     * complete.
     */
    public Site force(boolean renews) {
        Site before = site().current();
        if (before.serves() && before.wasForced()) {
            if (renews && !before.promotion().orElseThrow().renews()) {
                throw new MailException(
                        MailError.CANNOT,
                        "This site was promoted without --resync: run 'culver account resync --all' instead");
            }
            return before;
        }
        before.require(
                "it needs no promotion",
                SiteRole.STANDBY,
                SiteRole.PAUSED,
                SiteRole.HANDED_OVER,
                SiteRole.FENCED,
                SiteRole.RESCUED);
        if (before.role() == SiteRole.STANDBY && primaryAnswers()) {
            throw new MailException(
                    MailError.CANNOT,
                    "The primary answers: demote it and promote without --force, or run 'culver site pause' if you cannot trust it");
        }
        boolean isCopy = node.core().copy().since().isPresent();
        if (!before.role().isStandby() && !isCopy) {
            requireNoSuccessor();
        }
        if (before.role() == SiteRole.PAUSED) {
            node.here().suspension().begin();
        }
        node.here().formers().note();
        if (isCopy || !before.role().isStandby()) {
            node.rows().setLink(Optional.empty()); // a rehearsal must never fence the primary
        }
        var promotion =
                new Site.Promotion(
                        node.now(),
                        node.rows().completeness().time().filter(_ -> before.role().isStandby()),
                        renews ? Site.Numbers.RENEWING : Site.Numbers.SKIPPING);

        node.here().later().begin(before.term() + 1);
        new LostEvents(node.here().plainAccounts().registry(), node.core().node().clock()).record();
        return site().update(site -> inNextTerm(site, before.role()).with(promotion));
    }

    /** Waits for a call, as this site may just have started. */
    private void requireNoSuccessor() {
        Instant recently = node.now().minus(SiteLimits.START_WAIT);
        for (Duration left = SiteLimits.START_WAIT;
                left.isPositive();
                left = left.minusSeconds(1)) {
            if (node.rows()
                    .lastCall()
                    .filter(it ->
                            it.isAfter(recently)
                                    && !it.isAfter(node.now().plus(SiteLimits.START_WAIT)))
                    .isPresent()) {
                throw new MailException(
                        MailError.CANNOT,
                        "Another site is the primary, and has just called this one: follow it, and then switch as planned");
            }
            node.pause(Duration.ofSeconds(1));
        }
    }

    /** A primary without a standby, of the same installation. */
    private static Site inNextTerm(Site site, SiteRole expected) {
        site.require("its role has just changed", expected);
        return Site.ALONE.in(site.installation(), site.term() + 1);
    }

    private boolean primaryAnswers() {
        try {
            return !node.primary().steer(Primary.Action.STATE, "").role().isFenced();
        } catch (LinkFailure | MailException _) {
            return false;
        }
    }

    /** The accounts that wait for {@link #discard}, or this one. */
    public List<LeftOut> toDiscard(Optional<LoginName> only) {
        requireStandby(site().current());
        List<LeftOut> named =
                node.rows().allLeftOut().filter(row -> isToDiscard(row, only)).toList();
        if (only.isEmpty() || !named.isEmpty()) {
            return named;
        }
        // An operator may also name an account that is not left out.
        RecordKey key = RecordKey.of(node.core().users().find(only.get()));
        return List.of(LeftOut.of(key, only, LeftOut.Cause.DISCARDED, "", Optional.empty()));
    }

    private static boolean isToDiscard(LeftOut row, Optional<LoginName> only) {
        if (!row.key().isAccount()) {
            return false;
        }
        if (only.isPresent()) {
            return row.account().equals(only);
        }
        return row.waitsForReinit();
    }

    /**
     * The next pass deletes the standby's copy of an account with its history, and copies it anew.
     * Returns false, and changes nothing, if it is under legal hold and not packed.
     */
    public boolean discard(LeftOut account, boolean isPacked) {
        boolean isUnderHold = node.owners().guard().keeps(account.key().id());
        if (isUnderHold && !isPacked) {
            return false;
        }
        LeftOut discarded =
                LeftOut.of(
                        account.key(),
                        account.account(),
                        isUnderHold ? LeftOut.Cause.PACKED : LeftOut.Cause.DISCARDED,
                        "It is copied anew",
                        Optional.empty());
        node.rows().updateLeftOut(account.key(), _ -> Optional.of(discarded));
        return true;
    }
}
