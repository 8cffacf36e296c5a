package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class EndedNamesTest {
    private final ManualClock clock = new ManualClock();
    private final EndedNames ended = new EndedNames(MemoryAccountStore.open().registry(), clock);
    private final DirectoryEntry ada =
            new DirectoryEntry(
                    new LoginName("ada@a.example"),
                    new AccountId(new UUID(0, 7)),
                    PasswordHash.NONE,
                    Set.of(new LoginName("@b.example")),
                    false);

    @Test
    void thePrimarysTimeOfADeletionDecides() {
        var group = new GroupName("team");
        ended.noteTimeOf(new Deletion(ada, clock.instant()));
        clock.advance(Duration.ofSeconds(1));
        ended.add(new DomainName("b.example"));
        ended.add(group);
        var atStandby = new Deletion(ada, clock.instant().plusSeconds(1));

        assertEquals(Set.of(), ended.remainderOf(atStandby).aliases());
        assertTrue(ended.hasEndedSince(group, atStandby));

        ended.forgetTimeOf(ada.account());

        assertEquals(ada, ended.remainderOf(atStandby));
        assertFalse(ended.hasEndedSince(group, atStandby));
    }
}
