package io.culver.node.feature.hold.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Work that needs a second officer.
 *
 * @param arguments as JSON
 * @param accounts the ids of those that it concerns, sorted
 * @param asker the officer's name
 * @param askerId tells them from a later officer of this name
 * @param askerMarks all by which they could be recognized under another token
 * @param era in which it was made
 * @param changed when it got its state
 */
public record HoldRequest(
        long number,
        Purpose purpose,
        String arguments,
        List<String> accounts,
        String asker,
        String askerId,
        List<String> askerMarks,
        String era,
        Optional<String> approver,
        Optional<String> approverId,
        State state,
        Instant changed) {
    private static final String WITHDRAWN = "withdrawn by ";

    public enum Purpose {
        RELEASE,
        SEARCH,
        EXPORT
    }

    public enum State {
        WAITING,
        APPROVED,
        BEGUN,
        USED
    }

    public HoldRequest approvedBy(String officer, String officerId, Instant now) {
        return copy(number, era, Optional.of(officer), Optional.of(officerId), State.APPROVED, now);
    }

    public HoldRequest in(State next, Instant now) {
        return copy(number, era, approver, approverId, next, now);
    }

    public HoldRequest numbered(long other) {
        return copy(other, era, approver, approverId, state, changed);
    }

    /** Whether the same officer asks for the same. */
    public boolean isSameAs(HoldRequest other) {
        return purpose == other.purpose
                && arguments.equals(other.arguments)
                && accounts.equals(other.accounts)
                && askerId.equals(other.askerId);
    }

    public String key() {
        return Long.toString(number);
    }

    /** No era is like that of a withdrawn request, so also earlier versions take it for invalid. */
    public HoldRequest withdrawnBy(String officer) {
        return copy(number, WITHDRAWN + officer, approver, approverId, state, changed);
    }

    /** A copy with these values; the others stay. */
    private HoldRequest copy(
            long number,
            String era,
            Optional<String> approver,
            Optional<String> approverId,
            State state,
            Instant changed) {
        return new HoldRequest(
                number,
                purpose,
                arguments,
                accounts,
                asker,
                askerId,
                askerMarks,
                era,
                approver,
                approverId,
                state,
                changed);
    }

    /** The officer who has withdrawn it, until the matter's record has that. */
    public Optional<String> withdrawer() {
        return era.startsWith(WITHDRAWN)
                ? Optional.of(era.substring(WITHDRAWN.length()))
                : Optional.empty();
    }
}
