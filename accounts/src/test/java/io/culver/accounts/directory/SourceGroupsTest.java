package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups that a source leaves out give rights for a day. */
class SourceGroupsTest {
    private static final GroupName STAFF = new GroupName("staff");
    private static final GroupName CHOIR = new GroupName("choir");
    private static final Set<GroupName> PART = Set.of(CHOIR, GroupName.UNKNOWN);

    private final ManualClock clock = new ManualClock();
    private final AccountStore store = MemoryAccountStore.open();
    private final Groups groups = new Groups(store);
    private final SourceGroups source =
            new SourceGroups(
                    groups,
                    new GroupTimes(new EndedNames(store.registry(), clock)),
                    store.registry(),
                    clock);
    private final DirectoryEntry ada =
            new DirectoryEntry(
                    new LoginName("ada"), new AccountId(new UUID(1, 1)), PasswordHash.NONE);

    @BeforeEach
    void leaveAGroupOutForAlmostADay() {
        source.take(ada, Set.of(STAFF, CHOIR));
        source.take(ada, PART);
        clock.advance(SourceGroups.UNCONFIRMED.minusSeconds(1));
        source.take(ada, PART);
        source.dropDue();
        assertEquals(Set.of(STAFF, CHOIR, GroupName.UNKNOWN), groups.recorded(ada.account()));
        clock.advance(Duration.ofSeconds(1));
    }

    @Test
    void aLoginEndsIt() {
        source.take(ada, PART);
        assertEquals(PART, groups.recorded(ada.account()));
    }

    @Test
    void itAlsoEndsWithoutALogin() {
        source.dropDue();
        assertEquals(PART, groups.recorded(ada.account()));
    }

    @Test
    void aCompleteListBeginsTheDayAnew() {
        source.take(ada, Set.of(STAFF));
        source.take(ada, PART);
        source.dropDue();
        assertEquals(Set.of(STAFF, CHOIR, GroupName.UNKNOWN), groups.recorded(ada.account()));
    }
}
