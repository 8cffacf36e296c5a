package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract of {@link LoginHistories}. */
public abstract class LoginHistoriesContract {
    private static final int RACERS = 8;
    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract LoginHistories histories();

    @Test
    void returnsTheLastHistory() {
        StoredLogins first = logins(0, Optional.empty());
        StoredLogins second = logins(AccountLimits.LOGINS_OCTETS, Optional.of(TIME));
        assertEquals(Optional.empty(), histories().find(account));
        assertTrue(histories().swap(account, Optional.empty(), first));
        assertEquals(Optional.of(first), histories().find(account));
        assertTrue(histories().swap(account, Optional.of(first.version()), second));
        assertEquals(Optional.of(second), histories().find(account));
    }

    @Test
    void oneConcurrentSwapSucceeds() throws Exception {
        Optional<UUID> expected = Optional.empty();
        for (int round = 0; round < 5; round++) {
            Optional<UUID> before = expected;
            List<StoredLogins> offered =
                    Stream.generate(() -> logins(9, Optional.of(TIME))).limit(RACERS).toList();
            List<Boolean> won =
                    Racing.all(RACERS, i -> histories().swap(account, before, offered.get(i)));
            assertEquals(1, won.stream().filter(it -> it).count());
            assertEquals(Optional.of(offered.get(won.indexOf(true))), histories().find(account));
            expected = histories().find(account).map(StoredLogins::version);
        }
        assertFalse(histories().swap(account, Optional.empty(), logins(1, Optional.empty())));
    }

    /** More accounts than one statement of Cassandra reads. */
    @Test
    void readsLastLogins() {
        Map<AccountId, Instant> all = new HashMap<>();
        for (int i = 0; i < 50; i++) {
            var each = new AccountId(UUID.randomUUID());
            Instant time = TIME.plusMillis(i);
            all.put(each, time);
            assertTrue(histories().swap(each, Optional.empty(), logins(3, Optional.of(time))));
        }
        assertTrue(histories().swap(account, Optional.empty(), logins(3, Optional.empty())));
        List<AccountId> asked = new ArrayList<>(all.keySet());
        asked.addAll(List.of(account, new AccountId(UUID.randomUUID())));
        assertEquals(all, histories().lastOf(asked));
    }

    @Test
    void deletesOneHistory() {
        histories().delete(account);
        assertTrue(histories().swap(account, Optional.empty(), logins(3, Optional.of(TIME))));
        histories().delete(account);
        assertEquals(Optional.empty(), histories().find(account));
        assertTrue(histories().swap(account, Optional.empty(), logins(3, Optional.of(TIME))));
    }

    @Test
    void refusesHistoriesThatAreTooLarge() {
        assertThrows(
                IllegalArgumentException.class,
                () -> logins(AccountLimits.LOGINS_OCTETS + 1, Optional.empty()));
    }

    private static StoredLogins logins(int size, Optional<Instant> last) {
        return new StoredLogins(UUID.randomUUID(), last, Octets.wrap(new byte[size]));
    }
}
