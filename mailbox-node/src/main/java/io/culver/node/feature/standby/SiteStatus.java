package io.culver.node.feature.standby;

import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.TextForms;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A site as it sees itself and the other one.
 *
 * @param standby its name, at the site that has invited it
 * @param primary its address, at a standby
 * @param complete the standby has every change that was acknowledged before this time, but for the
 *     exceptions
 * @param leftOut the number of exceptions
 * @param exceptions the first thousand; only a standby, or a site that was one, knows them
 * @param percentCompared present while the time waits for a comparison of everything
 * @param trouble why the latest pass has failed
 * @param rescuesDue the former primaries that may have mail which this site lacks
 * @param suspended whether shipped rights wait for {@code site confirm}
 */
public record SiteStatus(
        SiteRole role,
        int term,
        Optional<String> standby,
        Optional<String> primary,
        Optional<Instant> complete,
        Optional<Long> lagSeconds,
        long leftOut,
        List<Excepted> exceptions,
        Optional<Integer> percentCompared,
        Optional<String> trouble,
        Optional<Promoted> promoted,
        List<DueRescue> rescuesDue,
        boolean suspended) {
    private static final int NAMED = 1_000;
    private static final int ALARM_SECONDS = 300;

    /** An account or a record with a time of its own, or without any. */
    public record Excepted(String name, String reason, Optional<Instant> complete) {}

    /**
     * The latest promotion, with the time of completeness then, and the number of its exceptions.
     */
    public record Promoted(Instant time, boolean forced, Optional<Instant> complete, long leftOut) {
        private String outcome() {
            if (!forced) {
                return "; nothing was lost";
            }
            String exceptions =
                    complete.isPresent() && leftOut > 0
                            ? ", except in " + leftOut + " accounts or records"
                            : "";
            return " by force; it had " + what(complete) + exceptions;
        }
    }

    /**
     * A former primary.
     *
     * @param address where it is called; absent if the rescue needs its invitation
     */
    public record DueRescue(String id, Instant replaced, Optional<String> address) {
        static DueRescue of(FormerPrimary it) {
            return new DueRescue(it.id(), it.replaced(), it.link().map(SiteNetwork.Link::address));
        }
    }

    /** Reads the exceptions after the time, so that none is missing. */
    static SiteStatus of(StandbyTopic topic) {
        StandbyNode node = topic.node();
        Site site = node.here().site().current();
        Optional<Completeness> own =
                Optional.of(site)
                        .filter(it -> it.role().isStandby())
                        .map(_ -> node.rows().completeness());
        Optional<SiteRows.StandbyReport> report =
                site.standby().map(_ -> node.rows().standbyReport());
        List<LeftOut> named =
                own.isPresent() || (site.wasForced() && report.isEmpty())
                        ? node.rows().allLeftOut().toList()
                        : List.of();
        Optional<Instant> complete =
                own.flatMap(Completeness::time)
                        .or(() -> report.flatMap(SiteRows.StandbyReport::complete));
        long lacked = site.wasForced() ? node.rows().allLeftOut().count() : 0;
        return new SiteStatus(
                site.role(),
                site.term(),
                site.standby().map(Site.Standby::name),
                own.flatMap(_ -> node.rows().link()).map(SiteNetwork.Link::address),
                complete,
                complete.map(it -> Duration.between(it, node.now()).toSeconds()),
                report.map(SiteRows.StandbyReport::leftOut).orElse((long) named.size()),
                named.stream()
                        .sorted(Comparator.comparing(LeftOut::name))
                        .limit(NAMED)
                        .map(it -> new Excepted(it.name(), it.reason(), it.complete()))
                        .toList(),
                own.filter(it -> !it.isCompared()).map(Completeness::percentCompared),
                own.filter(_ -> site.role() == SiteRole.STANDBY)
                        .flatMap(it -> topic.trouble().or(it::trouble)),
                site.promotion()
                        .map(it ->
                                new Promoted(it.time(), site.wasForced(), it.complete(), lacked)),
                node.here().formers().due().stream().map(DueRescue::of).toList(),
                node.here().suspension().isOn());
    }

    /** Whether the standby would raise no alarm. */
    public boolean isFollowed() {
        return leftOut == 0 && lagSeconds.filter(it -> it < ALARM_SECONDS).isPresent();
    }

    void print(Output out) {
        out.line("role: %s", TextForms.format(role));
        out.line("term: %d", term);
        if (role.isFenced()) {
            out.line(
                    "another site has taken over: what follows may be outdated, so run this command at the primary");
        }
        promoted.ifPresent(it -> out.line("promoted at %s%s", seconds(it.time), it.outcome()));
        primary.ifPresent(it -> out.line("primary: %s", it));
        if (primary.isEmpty()) {
            out.line("standby: %s", standby.orElse("none"));
        }
        if (primary.isPresent() || standby.isPresent()) {
            out.line(
                    "the standby has %s%s",
                    what(complete), lagSeconds.map(it -> " (" + it + " s ago)").orElse(""));
        }
        if (leftOut > 0) {
            out.line(
                    "except in %d accounts or records%s",
                    leftOut,
                    exceptions.isEmpty() ? ", which 'culver site status' names there" : ":");
        }
        exceptions.forEach(it ->
                out.line(
                        "  %s (%s): %s",
                        it.name,
                        it.complete
                                .map(time -> "complete before " + seconds(time))
                                .orElse("never complete"),
                        it.reason));
        percentCompared.ifPresent(
                it -> out.line("comparing everything with the primary: %d %%", it));
        trouble.ifPresent(it -> out.line("the latest pass has failed: %s", it));
        printDuties(out);
    }

    private void printDuties(Output out) {
        for (DueRescue it : rescuesDue) {
            out.line(
                    "a rescue is due from site %s (%s), replaced at %s",
                    it.id, it.address.orElse("no address"), seconds(it.replaced));
        }
        if (!rescuesDue.isEmpty()) {
            out.line(
                    "mail for unknown names waits until 'culver site rescue' or 'culver site give-up' at the primary");
        }
        if (suspended) {
            out.line(
                    "suspended until 'culver site confirm': administrators, receivers, scripts for all users, acting for others");
        }
    }

    private static String what(Optional<Instant> complete) {
        return complete.map(it -> "every change acknowledged before " + seconds(it))
                .orElse("no complete copy");
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
