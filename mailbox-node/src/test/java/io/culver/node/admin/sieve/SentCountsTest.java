package io.culver.node.admin.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.email.SetError;
import io.culver.node.admin.sieve.SentCounts.Budget;
import io.culver.node.admin.sieve.SentCounts.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SentCountsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private final AccountId account = new AccountId(new UUID(0, 1));
    private final Registry registry = MemoryAccountStore.open().registry();
    private final SentCounts counts = limitedTo(2);

    private SentCounts limitedTo(int addresses) {
        return new SentCounts(registry, new RelaySetting(Optional.empty(), 10, addresses));
    }

    private boolean reaches(Budget budget, String address, int minute) {
        return !counts.reach(
                        account, List.of(Target.of(budget, address)), NOW.plusSeconds(60L * minute))
                .isEmpty();
    }

    @Test
    void whatAClockHasCountedThatWasAheadDoesNotCount() {
        counts.add(account, 10, NOW.plus(Duration.ofDays(365)));
        assertTrue(
                reaches(Budget.WRITTEN, "a@x", 10_000) && reaches(Budget.WRITTEN, "b@x", 10_000));

        counts.add(account, 10, NOW);
        assertThrows(SetError.class, () -> counts.add(account, 1, NOW));
        assertTrue(reaches(Budget.WRITTEN, "c@x", 0));
    }

    @Test
    void anAddressCountsOnceAndForAnHourAfterItsLastMail() {
        assertTrue(reaches(Budget.WRITTEN, "a@x", 0) && reaches(Budget.WRITTEN, "b@x", 0));
        assertTrue(reaches(Budget.WRITTEN, "A@X", 30));
        assertFalse(reaches(Budget.WRITTEN, "c@x", 60));

        assertTrue(reaches(Budget.WRITTEN, "c@x", 61));
        assertFalse(reaches(Budget.WRITTEN, "b@x", 61));
    }

    @Test
    void noCountUsesUpOrResetsAnother() {
        assertTrue(reaches(Budget.SENDERS, "a@x", 0) && reaches(Budget.SENDERS, "b@x", 0));
        counts.add(account, 10, NOW);

        assertFalse(reaches(Budget.SENDERS, "c@x", 0));
        assertTrue(reaches(Budget.COMPUTED, "c@x", 0) && reaches(Budget.WRITTEN, "d@x", 0));
        assertThrows(SetError.class, () -> counts.add(account, 1, NOW));
    }

    @Test
    void aDamagedRowStopsNoForward() {
        String section = SendingSections.SENT.of(account).text();
        assertTrue(
                registry.add(
                        new Registry.Row(
                                section, account.toString(), Octets.wrap(new byte[] {1}))));

        assertTrue(reaches(Budget.WRITTEN, "a@x", 0));
    }

    @Test
    @Tag("slow")
    void theHighestLimitFitsIntoTheRow() {
        SentCounts most = limitedTo(RelaySetting.ADDRESSES_MAX);
        int counted = 0;
        for (int minute = 0; minute <= 60; minute++) {
            List<Target> targets = new ArrayList<>();
            for (int i = 0; i < 66; i++) {
                for (Budget budget : Budget.values()) {
                    targets.add(Target.of(budget, minute + "@" + i));
                }
            }
            counted += most.reach(account, targets, NOW.plusSeconds(60L * minute)).size();
        }
        assertEquals(3 * RelaySetting.ADDRESSES_MAX, counted);
    }
}
