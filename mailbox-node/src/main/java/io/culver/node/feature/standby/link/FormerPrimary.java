package io.culver.node.feature.standby.link;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * A site that a forced promotion has replaced, and that may have mail which no later primary has.
 * Its fields are stored.
 *
 * @param site the fingerprint of its port; a stand-in if there is no link
 * @param term that the forced promotion began
 * @param replaced when that was
 * @param complete the time of completeness of the promoted site then
 * @param link absent if only an invitation of that site can give one
 * @param since when it got this standing
 * @param revision counts the changes, so that two sites agree on the later record
 */
public record FormerPrimary(
        String site,
        int term,
        Instant replaced,
        Optional<Instant> complete,
        Optional<SiteNetwork.Link> link,
        Standing standing,
        Instant since,
        int revision) {
    private static final int ID_DIGITS = 8;

    /** Of two records of one site, the greater one holds. In doubt, the rescue is due. */
    public static final Comparator<FormerPrimary> AGE =
            Comparator.comparingInt(FormerPrimary::term)

                    // A standby that has missed a promotion begins the same term again.
                    .thenComparing(FormerPrimary::replaced)
                    .thenComparingInt(FormerPrimary::revision)
                    .thenComparing(FormerPrimary::isDue);

    /** How far its rescue is. The names are stored. */
    public enum Standing {
        DUE,
        RESCUED,
        GIVEN_UP
    }

    public static FormerPrimary due(
            int term,
            Instant replaced,
            Optional<Instant> complete,
            Optional<SiteNetwork.Link> link) {
        String site =
                link.map(SiteNetwork.Link::fingerprint)
                        .orElseGet(() -> Invitation.hash(term + " " + replaced));
        return new FormerPrimary(site, term, replaced, complete, link, Standing.DUE, replaced, 0);
    }

    /** What operators call it. */
    public String id() {
        return site.substring(0, Math.min(ID_DIGITS, site.length()));
    }

    public boolean isDue() {
        return standing == Standing.DUE;
    }

    public FormerPrimary with(Standing other, Instant now) {
        return other == standing
                ? this
                : new FormerPrimary(site, term, replaced, complete, link, other, now, revision + 1);
    }

    public FormerPrimary with(SiteNetwork.Link other) {
        return link.equals(Optional.of(other))
                ? this
                : new FormerPrimary(
                        other.fingerprint(),
                        term,
                        replaced,
                        complete,
                        Optional.of(other),
                        standing,
                        since,
                        revision + 1);
    }
}
