package io.culver.node.admin.lastbackup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.storage.StoreBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastBackupTest {
    /** It would let a master key be retired that all backups need. */
    @Test
    void aBackupThatAClockAheadHasDatedDoesNotPassForARecentOne() {
        Registry registry = MemoryStore.open().accounts().registry();
        Instant now = Instant.parse("2027-01-01T00:00:00Z");
        new LastBackup(now.plus(Duration.ofDays(365))).writeTo(registry, StoreBackup.Disk.OF_STORE);
        assertEquals(Optional.empty(), LastBackup.anywhere(registry, now));

        var earlier = new LastBackup(now.minusSeconds(1));
        earlier.writeTo(registry);
        assertEquals(Optional.of(earlier), LastBackup.anywhere(registry, now));
    }
}
