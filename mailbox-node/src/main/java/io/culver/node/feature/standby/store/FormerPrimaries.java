package io.culver.node.feature.standby.store;

import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The {@link FormerPrimary former primaries} that this site knows of, in one row. Thread-safe.
 *
 * <p>Sites merge their lists instead of shipping them: a standby must know of a due rescue before
 * its first copy is complete, and must not forget one that its primary has never heard of.
 *
 * <p>The record of this site's own forced promotion follows from its role and its link until it is
 * {@link #note noted}. So it exists from the moment of the promotion, also if version 0.4 has made
 * that.
 */
public final class FormerPrimaries {
    private static final String NAME = "former-primaries";

    /**
     * The stored row.
     *
     * @param noted the time of the latest own promotion whose record is in the list
     */
    public record Row(Optional<Instant> noted, List<FormerPrimary> sites) {
        private static final Row NONE = new Row(Optional.empty(), List.of());
    }

    private record Known(Site site, List<FormerPrimary> due) {}

    private final Table<Row> table;
    private final SiteRows rows;
    private final KnownSite site;
    private final Clock clock;
    private volatile Known known = new Known(Site.ALONE, List.of());

    FormerPrimaries(SiteRows rows, KnownSite site, Clock clock) {
        table =
                new Table<>(
                        rows.registry(),
                        SiteSections.SITE.at(),
                        Row.class,
                        rows.secrets(),
                        _ -> true);
        this.rows = rows;
        this.site = site;
        this.clock = clock;
    }

    /**
     * Those whose rescue is due come first, and then the latest. Reads nothing at a site that never
     * had a second one.
     */
    public List<FormerPrimary> all() {
        Site now = site.recent();
        return remember(
                now, now.installation().isEmpty() ? Row.NONE : withOwn(table.find(NAME), now));
    }

    private List<FormerPrimary> remember(Site now, Row row) {
        known = new Known(now, row.sites.stream().filter(FormerPrimary::isDue).toList());
        return row.sites;
    }

    /** When the latest one was replaced whose rescue is due or given up. */
    public Optional<Instant> lastUnrescued() {
        return all().stream()
                .filter(it -> it.standing() != FormerPrimary.Standing.RESCUED)
                .map(FormerPrimary::replaced)
                .max(Instant::compareTo);
    }

    public List<FormerPrimary> due() {
        return all().stream().filter(FormerPrimary::isDue).toList();
    }

    /**
     * As it was about {@link SiteLimits#BETWEEN_READS} ago. Reads only after a change of the role.
     */
    public List<FormerPrimary> knownDue() {
        Known last = known;
        return last.site.equals(site.known()) ? last.due : due();
    }

    /** When the latest of {@link #knownDue} was replaced. */
    public Optional<Instant> lastDue() {
        return knownDue().stream().map(FormerPrimary::replaced).max(Instant::compareTo);
    }

    public Optional<FormerPrimary> find(String fingerprint) {
        return all().stream().filter(it -> it.site().equals(fingerprint)).findFirst();
    }

    /** To be called before the term, the promotion or the link of this site is replaced. */
    public void note() {
        if (site.current().wasForced()) {
            update(it -> it);
        }
    }

    /** Adds these records, and keeps the later of two for the same site. */
    public void merge(List<FormerPrimary> others) {
        if (!others.isEmpty()) {
            update(own -> Stream.concat(own, others.stream()));
        }
    }

    /** Ends the rescue of a site, if one is due. */
    public void end(String fingerprint, FormerPrimary.Standing outcome) {
        Instant now = clock.instant();
        update(own ->
                own.map(it ->
                        it.isDue() && it.site().equals(fingerprint) ? it.with(outcome, now) : it));
    }

    private void update(UnaryOperator<Stream<FormerPrimary>> change) {
        Site now = site.current();
        UnaryOperator<Row> changed =
                it -> new Row(it.noted, latest(change.apply(it.sites.stream())));
        var _ =
                remember(
                        now,
                        table.update(NAME, row -> Optional.of(changed.apply(withOwn(row, now))))
                                .orElseThrow());
    }

    private Row withOwn(Optional<Row> stored, Site now) {
        Row row = stored.orElse(Row.NONE);
        Optional<Instant> promoted = now.promotion().map(Site.Promotion::time);
        if (!now.wasForced() || row.noted.equals(promoted)) {
            return row;
        }
        // Version 0.4 notes nothing before a fence raises its term.
        int term = now.role().isFenced() ? now.term() - 1 : now.term();
        Site.Promotion own = now.promotion().orElseThrow();
        var replaced = FormerPrimary.due(term, own.time(), own.complete(), rows.link());
        Stream<FormerPrimary> others =
                row.sites.stream().filter(it -> !it.site().equals(replaced.site()));
        return new Row(promoted, latest(Stream.concat(Stream.of(replaced), others)));
    }

    private static List<FormerPrimary> latest(Stream<FormerPrimary> records) {
        Map<String, FormerPrimary> bySite = new TreeMap<>();
        records.forEach(it -> bySite.merge(it.site(), it, BinaryOperator.maxBy(FormerPrimary.AGE)));
        return bySite.values().stream()
                .sorted(
                        Comparator.comparing(FormerPrimary::isDue)
                                .thenComparingInt(FormerPrimary::term)
                                .reversed())
                .limit(SiteLimits.FORMER_PRIMARIES)
                .toList();
    }
}
