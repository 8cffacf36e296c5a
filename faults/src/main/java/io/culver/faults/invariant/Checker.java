package io.culver.faults.invariant;

import io.culver.faults.history.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Checks every invariant in one pass over a history, in order of time. */
public final class Checker {
    /**
     * The beginning or the end of an event. An event that ends when another begins counts as
     * concurrent with it.
     */
    private record Step(Event event, boolean isEnd) {
        long at() {
            return isEnd ? event.ended() : event.begun();
        }
    }

    private final Verdict verdict = new Verdict();
    private final Replay replay = new Replay();
    private final QresyncIsComplete resync = new QresyncIsComplete(verdict);
    private final List<Invariant> invariants;

    private Checker(Duration pushBound) {
        var removals = new StartedRemovals();
        var tokens = new MessageTokens();
        var versions = new FlagVersions(verdict);
        invariants =
                List.of(
                        removals, // first, because the others query them
                        tokens,
                        new ConditionalStores(versions, verdict),
                        versions,
                        new ImmutableBinding(tokens, verdict),
                        new AscendingUids(verdict),
                        new UidNext(verdict),
                        new NoLateUid(verdict),
                        new NothingLost(removals, verdict),
                        new AtMostOnce(tokens, verdict),
                        new FlagRegisters(verdict),
                        new ModSeqs(versions, verdict),
                        new NoMissedChange(versions, verdict),
                        resync,
                        new ViewsConverge(verdict),
                        new ViewRules(verdict),
                        new StatusCounters(tokens, verdict),
                        new MoveOnce(verdict),
                        new UnknownMoves(removals, tokens, verdict),
                        new AllOrNothing(removals, tokens, verdict),
                        new CopiesAreIdentical(tokens, verdict),
                        new MailboxNames(verdict),
                        new UserIsolation(verdict),
                        new JmapEmails(verdict),
                        new SearchIsExact(removals, tokens, verdict),
                        new IdleNotifications(removals, pushBound, verdict),
                        new WellFormedResponses(verdict));
    }

    /**
     * Returns all violations of a history.
     *
     * @param pushBound the time within which a session in IDLE must be notified while no fault is
     *     active
     */
    public static Verdict check(List<Event> history, Duration pushBound) {
        var checker = new Checker(pushBound);
        checker.sweep(history);
        checker.verdict.compared(checker.resync.comparisons());
        return checker.verdict;
    }

    private void sweep(List<Event> history) {
        List<Step> steps = new ArrayList<>(2 * history.size());
        for (Event event : history) {
            steps.add(new Step(event, false));
            steps.add(new Step(event, true));
        }
        steps.sort(Comparator.comparingLong(Step::at).thenComparing(Step::isEnd));
        for (Step step : steps) {
            if (step.isEnd()) {
                Observation observation = replay.of(step.event());
                invariants.forEach(invariant -> invariant.ended(observation));
            } else {
                var selected = replay.selected(step.event());
                invariants.forEach(invariant -> invariant.begun(step.event(), selected));
            }
        }
        invariants.forEach(Invariant::finished);
    }
}
