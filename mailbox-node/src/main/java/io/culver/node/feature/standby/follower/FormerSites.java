package io.culver.node.feature.standby.follower;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.FormerPrimaries;
import io.culver.node.feature.standby.store.Site;
import io.culver.runtime.Parallel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds, trusts and fences the sites that forced promotions have replaced, and ends their rescues.
 * Each step can be repeated.
 *
 * <p>A former primary is known by the fingerprint of its port at any address, and it knows the
 * token of its last standby. Later primaries inherit both. If that token is lost or revoked, an
 * invitation of the former primary gives a new one.
 */
public record FormerSites(StandbyNode node) {
    private static final Logger log = LoggerFactory.getLogger(FormerSites.class);
    private static final String ADVICE =
            ". Give the old site's present address with --from. If that is right, run 'culver site add' there, and give what it prints with --invitation";

    private FormerPrimaries known() {
        return node.here().formers();
    }

    @CanIgnoreReturnValue
    private Site requirePrimary() {
        return node.here()
                .site()
                .current()
                .require("run this command at the primary", SiteRole.PRIMARY);
    }

    /**
     * Returns a former primary once none of its logs can change. {@link StandbyNode#former} then
     * reaches it from any node.
     *
     * @param from its address; absent for the first one that answers at its stored address
     * @param invitation needs an address
     */
    public FormerPrimary open(Optional<String> from, Optional<Invitation> invitation) {
        Site site = requirePrimary();
        if (site.term() == 0) {
            throw new MailException(
                    MailError.CANNOT,
                    "No site was promoted with --force, so there is nothing to rescue");
        }
        node.requireOriginal();
        FormerPrimary found =
                invitation
                        .map(it -> join(site, from.orElseThrow(), it))
                        .orElseGet(() -> find(site, from));
        Primary old = node.former(found.site());
        if (old.steer(Primary.Action.FENCE, Integer.toString(site.term())).role()
                != SiteRole.RESCUED) {
            found = found.with(FormerPrimary.Standing.DUE, node.now());
            known().merge(List.of(found));
        }
        old.steer(Primary.Action.SETTLE, "");
        learn(old.formerPrimaries(Optional.empty(), List.of()), Instant.MIN);
        return found;
    }

    /** Records at both sites that all is rescued. The old site may then follow. */
    public void close(FormerPrimary rescued) {
        requirePrimary();
        Primary old = node.former(rescued.site());
        old.steer(Primary.Action.RESCUED, "");
        inherit(old, rescued.site());
    }

    /** For a site that has all mail of another one, and so all that the other one has rescued. */
    void inherit(Primary other, String fingerprint) {
        learn(other.formerPrimaries(Optional.empty(), List.of()), Instant.MAX);
        known().end(fingerprint, FormerPrimary.Standing.RESCUED);
    }

    private FormerPrimary find(Site site, Optional<String> from) {
        Set<String> failures = new LinkedHashSet<>();
        for (FormerPrimary candidate : from.isPresent() ? known().all() : withoutAddress()) {
            if (candidate.link().isEmpty()) {
                continue;
            }
            SiteNetwork.Link stored = candidate.link().get();
            SiteNetwork.Link link = from.map(stored::at).orElse(stored);
            try (Primary old = node.config().network().connect(link)) {
                requireEarlier(old.steer(Primary.Action.STATE, ""), site);
                known().merge(List.of(candidate.with(link)));
                return candidate.with(link);
            } catch (LinkFailure failure) {
                failures.add(String.valueOf(failure.getMessage()));
            }
        }
        throw new LinkFailure(
                (failures.isEmpty()
                                ? "This site has no link to a site whose rescue is due"
                                : String.join(". ", failures))
                        + ADVICE);
    }

    /** A rescue that was given up is never chosen unasked, as an intruder may have that site. */
    private List<FormerPrimary> withoutAddress() {
        List<FormerPrimary> due = known().due();
        return due.isEmpty()
                ? known().all().stream()
                        .filter(it -> it.standing() == FormerPrimary.Standing.RESCUED)
                        .toList()
                : due;
    }

    private FormerPrimary join(Site site, String address, Invitation invitation) {
        if (!site.installation().equals(Optional.of(invitation.installation()))
                || invitation.fingerprint().equals(node.fingerprint())) {
            throw new MailException(
                    MailError.CANNOT, "The invitation is not of another site of this installation");
        }
        SiteNetwork.Link link = node.linkBy(invitation, address);
        Primary.State state;
        try (Primary old = node.config().network().connect(link)) {
            state = old.steer(Primary.Action.JOIN, invitation.secret());
        }
        requireEarlier(state, site);
        // A fenced site has the term of its successor.
        int term = Math.min(site.term(), state.role().isFenced() ? state.term() : state.term() + 1);
        Optional<FormerPrimary> same = known().find(link.fingerprint());
        Optional<FormerPrimary> unnamed =
                known().due().stream()
                        .filter(it -> it.link().isEmpty() && it.term() <= term)
                        .findFirst();
        FormerPrimary fresh =
                unnamed.orElseGet(() ->
                        FormerPrimary.due(term, node.now(), Optional.empty(), Optional.empty()));
        FormerPrimary found =
                same.filter(it -> it.isDue() || it.term() >= fresh.term())
                        .orElse(fresh)
                        .with(link)
                        .with(FormerPrimary.Standing.DUE, node.now());
        List<FormerPrimary> changed = new ArrayList<>(List.of(found));
        // The record with the link takes its place.
        unnamed.ifPresent(it -> changed.add(it.with(FormerPrimary.Standing.RESCUED, node.now())));
        known().merge(changed);
        return found;
    }

    private static void requireEarlier(Primary.State other, Site site) {
        if (other.term() > site.term()) {
            throw new MailException(
                    MailError.CANNOT,
                    "The other site has the term %s, and this one %s: rescue this site from the later primary"
                            .formatted(other.term(), site.term()));
        }
    }

    /**
     * Gives up due rescues, and returns them.
     *
     * @param id absent for all
     */
    public List<FormerPrimary> giveUp(Optional<String> id) {
        requirePrimary();
        List<FormerPrimary> chosen =
                known().all().stream()
                        .filter(it -> it.standing() != FormerPrimary.Standing.RESCUED)
                        .filter(it -> id.map(it.id()::equals).orElse(it.isDue()))
                        .toList();
        if (chosen.isEmpty() && id.isPresent()) {
            throw new MailException(
                    MailError.NO_SUCH_TARGET,
                    "No rescue is due from a site with this id: see 'culver site status'");
        }
        chosen.forEach(it -> known().end(it.site(), FormerPrimary.Standing.GIVEN_UP));
        return chosen;
    }

    /** At a standby: makes both sites know of the same rescues, and of the same suspension. */
    public void exchange() {
        node.here().suspension().follow(node.primary().steer(Primary.Action.STATE, "").suspends());
        Instant complete = node.rows().completeness().time().orElse(Instant.MIN);
        learn(
                node.primary().formerPrimaries(Optional.of(node.fingerprint()), known().due()),
                complete);
    }

    /**
     * Takes over what another site knows. Its rescues count as done only once their mail is here.
     *
     * @param complete this site has all that the other one had before this time
     */
    void learn(List<FormerPrimary> others, Instant complete) {
        String own = node.fingerprint();
        List<FormerPrimary> believed = new ArrayList<>();
        for (FormerPrimary it : others) {
            if (it.standing() != FormerPrimary.Standing.RESCUED || it.since().isBefore(complete)) {
                believed.add(
                        it.site().equals(own)
                                ? it.with(FormerPrimary.Standing.RESCUED, node.now())
                                : it);
            }
        }
        known().merge(believed);
    }

    /**
     * At a primary: calls the sites that it has replaced, so that they do not serve, and refuse a
     * forced promotion.
     */
    public void fence() {
        Site site = node.here().site().known();
        Instant recently = node.now().minus(node.config().history());
        List<Runnable> calls = new ArrayList<>();
        for (FormerPrimary it : known().all()) {
            // It continues after the rescue, as that site may be restored from a backup.
            if (it.link().isPresent() && (it.isDue() || it.since().isAfter(recently))) {
                String term = Integer.toString(it.isDue() ? site.term() : it.term());
                calls.add(() -> call(() -> node.former(it.site()), Primary.Action.FENCE, term));
            }
        }
        boolean hasSwitched =
                !site.wasForced()
                        && site.promotion().filter(it -> it.time().isAfter(recently)).isPresent();
        if (hasSwitched && site.standby().flatMap(Site.Standby::token).isEmpty()) {
            calls.add(() -> call(node::primary, Primary.Action.STATE, ""));
        }
        Parallel.forEach(SiteLimits.AT_ONCE, calls, Runnable::run);
    }

    private static void call(Supplier<Primary> old, Primary.Action action, String argument) {
        try {
            old.get().steer(action, argument);
        } catch (LinkFailure | MailException away) {
            log.atDebug().setCause(away).log("Former primary does not answer");
        }
    }
}
