package io.culver.node.feature.notice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.model.Actor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RemovalsTest {
    private final Removals removals = new Removals(100);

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
        remove(1, 60, 0);
        remove(2, 99, 0);
        assertEquals(List.of(), dueAt(200));
        remove(1, 60, 200);
        assertEquals(List.of(), dueAt(260));
        assertEquals(List.of(120L), dueAt(261));
        assertEquals(List.of(), dueAt(301));
        remove(2, 1, 302);
        assertEquals(List.of(), dueAt(400));
    }

    @Test
    void doesNotWaitForEverForAPause() {
        long end = Removals.LONGEST_WAIT.toSeconds();
        remove(1, 100, 0);
        remove(1, 1, end);
        assertEquals(List.of(), dueAt(end));
        assertEquals(List.of(101L), dueAt(end + 1));
    }

    @Test
    void countsForABoundedNumberOfAccounts() {
        for (int i = 0; i <= Removals.ACCOUNTS; i++) {
            remove(i, 100, 0);
        }
        assertEquals(Removals.ACCOUNTS, dueAt(61).size());
    }
}
