package io.culver.node.feature.jmap.send;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.email.SetError;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SentCountsTest {
    @Test
    void whatAClockHasCountedThatWasAheadDoesNotCount() {
        var counts = new SentCounts(MemoryAccountStore.open().registry(), 10);
        var account = new AccountId(new UUID(0, 1));
        Instant now = Instant.parse("2030-01-01T00:00:00Z");
        counts.add(account, 10, now.plus(Duration.ofDays(365)));

        counts.add(account, 10, now);
        assertThrows(SetError.class, () -> counts.add(account, 1, now));
    }
}
