package io.culver.node.feature.notice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.node.feature.past.history.PastLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RemovalsTest {
    private static final int LARGE = 100;

    /** The pause, in seconds, after which a large count is due. */
    private static final long QUIET = Removals.QUIET.toSeconds();

    /** The longer pause after which a small count is forgotten. */
    private static final long FORGOTTEN = PastLimits.LOSS_PAUSE.toSeconds();

    private final Removals removals = new Removals(LARGE);

    private void remove(int account, long messages, long second) {
        Instant time = Instant.ofEpochSecond(second);
        removals.add(
                new AccountId(new UUID(1, account)),
                new Removals.Count(messages, 0, time, time, new Actor.Owner(), Optional.empty()));
    }

    private List<Long> dueAt(long second) {
        List<Long> due = new ArrayList<>();
        removals.forEachDue(Instant.ofEpochSecond(second), (_, it) -> due.add(it.messages()));
        return due;
    }

    @Test
    void addsUpUntilAPause() {
        long later = FORGOTTEN - 1;
        remove(1, 60, 0);
        remove(2, LARGE - 1, 0);
        assertEquals(List.of(), dueAt(later));
        remove(1, 60, later);
        assertEquals(List.of(), dueAt(later + QUIET));
        assertEquals(List.of(120L), dueAt(later + QUIET + 1));
        assertEquals(List.of(), dueAt(later + QUIET + 2), "an account is due once");
    }

    @Test
    void forgetsASmallCountAfterALongPause() {
        long later = FORGOTTEN + 1;
        remove(1, LARGE - 1, 0);
        assertEquals(List.of(), dueAt(later));
        remove(1, 1, later);
        assertEquals(List.of(), dueAt(later + QUIET + 1));
    }

    @Test
    void doesNotWaitForEverForAPause() {
        long end = Removals.LONGEST_WAIT.toSeconds();
        remove(1, LARGE, 0);
        remove(1, 1, end);
        assertEquals(List.of(), dueAt(end));
        assertEquals(List.of(LARGE + 1L), dueAt(end + 1));
    }

    @Test
    void countsForABoundedNumberOfAccounts() {
        for (int i = 0; i <= Removals.ACCOUNTS; i++) {
            remove(i, LARGE, 0);
        }
        assertEquals(Removals.ACCOUNTS, dueAt(QUIET + 1).size());
    }
}
