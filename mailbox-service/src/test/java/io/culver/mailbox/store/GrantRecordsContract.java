package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The contract of {@link GrantRecords}. */
public abstract class GrantRecordsContract {
    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

    private final AccountId account = new AccountId(UUID.randomUUID());

    /** The records under test, which may contain those of other tests. */
    protected abstract GrantRecords records();

    @Test
    void keepsKeysUntilTheyAreDeleted() {
        GrantKey first = key(44, 48);
        GrantKey second = key(1, 0);
        records().addKey(first);
        records().addKey(second);
        assertTrue(records().keys().containsAll(List.of(first, second)));

        records().deleteKey(first.id());
        records().deleteKey(first.id());
        assertFalse(records().keys().contains(first));
        assertTrue(records().keys().contains(second));
    }

    @Test
    void returnsTheEndsOfOneAccount() {
        var all = new SessionEnd(account, SessionEnd.ALL, TIME);
        var one = new SessionEnd(account, "app-7", TIME);
        var later = new SessionEnd(account, "app-7", TIME.plusMillis(1));
        assertEquals(List.of(), ends(account));
        List.of(all, one, later, one).forEach(records()::add);
        records().add(new SessionEnd(new AccountId(UUID.randomUUID()), "app-7", TIME));
        assertEquals(Set.of(all, one, later), Set.copyOf(ends(account)));
        assertEquals(3, ends(account).size());
        AccountId other = new AccountId(UUID.randomUUID());
        var ofOther = new SessionEnd(other, SessionEnd.ALL, TIME);
        records().add(ofOther);
        assertEquals(
                Set.of(all, one, later, ofOther),
                Set.copyOf(records().sessionEnds(Set.of(account, other))));
    }

    @Test
    void deletesOldEndsOfAllAccounts() {
        Instant longAgo = TIME.minus(Duration.ofDays(1));
        var kept = new SessionEnd(account, "password", longAgo);
        records().add(kept);
        for (int i = 1; i <= 300; i++) {
            records().add(new SessionEnd(account, "app-" + i, longAgo.minusMillis(i)));
        }
        var other = new AccountId(UUID.randomUUID());
        records().add(new SessionEnd(other, SessionEnd.ALL, longAgo.minusMillis(1)));

        records().deleteSessionEnds(longAgo);
        assertEquals(List.of(kept), ends(account));
        assertEquals(List.of(), ends(other));
    }

    private List<SessionEnd> ends(AccountId only) {
        return records().sessionEnds(Set.of(only));
    }

    private static GrantKey key(int publicOctets, int privateOctets) {
        return new GrantKey(
                UUID.randomUUID(),
                TIME,
                Octets.wrap(new byte[publicOctets]),
                Octets.wrap(new byte[privateOctets]));
    }
}
