package io.culver.node.feature.standby.store;

import io.culver.accounts.store.DirectorySlice;
import io.culver.node.feature.standby.link.SiteLimits;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How far a standby is. Its fields are stored.
 *
 * @param epoch counts the occasions on which everything had to be compared
 * @param trouble why the latest pass has failed
 */
public record Completeness(
        int epoch, List<Part> parts, List<Cursor> cursors, Optional<String> trouble) {
    /** The slices of the store that each part compares. */
    public static final int STEPS = DirectorySlice.COUNT / SiteLimits.PARTS;

    public static final Completeness NONE =
            new Completeness(
                    0,
                    Collections.nCopies(
                            SiteLimits.PARTS,
                            new Part(Optional.empty(), List.of(), Optional.empty(), 0)),
                    Collections.nCopies(SiteLimits.PARTS, new Cursor(0, Instant.EPOCH)),
                    Optional.empty());

    /**
     * The outcome of a part's latest pass.
     *
     * @param passes the values of which the primary must have one
     * @param demotion that the primary had completed before the time
     */
    public record Part(
            Optional<Instant> time, List<String> passes, Optional<String> demotion, int leftOut) {}

    /** How many slices a part has compared in this epoch, and when the last one. */
    public record Cursor(int steps, Instant time) {}

    /**
     * The standby has all that was acknowledged before this time, except what is {@link LeftOut}.
     */
    public Optional<Instant> time() {
        return parts.stream().anyMatch(it -> it.time.isEmpty())
                ? Optional.empty()
                : parts.stream().flatMap(it -> it.time.stream()).min(Comparator.naturalOrder());
    }

    public Completeness withTrouble(Optional<String> other) {
        return new Completeness(epoch, parts, cursors, other);
    }

    public long leftOut() {
        return parts.stream().mapToLong(Part::leftOut).sum();
    }

    /** Whether all that differs is listed as changed. */
    public boolean isCompared() {
        return percentCompared() == 100;
    }

    public int percentCompared() {
        return 100
                * cursors.stream().mapToInt(it -> Math.min(it.steps, STEPS)).sum()
                / DirectorySlice.COUNT;
    }

    /** The times stand still until everything is compared again. */
    public Completeness doubted() {
        return new Completeness(
                epoch + 1,
                parts.stream()
                        .map(it -> new Part(it.time, List.of(), Optional.empty(), it.leftOut))
                        .toList(),
                NONE.cursors,
                trouble);
    }
}
