package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.SharingRecords;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupsTest {
    private static final GroupName STAFF = new GroupName("staff");
    private static final GroupName CHOIR = new GroupName("choir");
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginName EVE = new LoginName("eve");

    private final AccountStore store = MemoryAccountStore.open();
    private final Groups groups = new Groups(store);
    private final AccountId ada = new AccountId(new UUID(1, 1));

    @BeforeEach
    void addUsers() {
        store.directory().add(new DirectoryEntry(ADA, ada, PasswordHash.NONE));
        store.directory()
                .add(new DirectoryEntry(EVE, new AccountId(new UUID(1, 2)), PasswordHash.NONE));
    }

    private List<GroupName> listed() {
        return groups.everyName().filter(groups::isListed).toList();
    }

    @Test
    void listsGroupsAndTheirUsers() {
        groups.add(STAFF, EVE);
        groups.add(STAFF, ADA);
        groups.add(STAFF, ADA);
        groups.add(CHOIR, ADA);
        assertEquals(List.of(CHOIR, STAFF), listed());
        assertEquals(List.of(ADA, EVE), groups.users(STAFF));
        assertEquals(Set.of(CHOIR, STAFF), groups.of(ada));

        groups.remove(CHOIR, ADA);
        groups.remove(CHOIR, ADA);
        assertEquals(List.of(STAFF), listed());
        assertEquals(Set.of(STAFF), groups.of(ada));
    }

    @Test
    void forgetsAndRenamesUsers() {
        groups.add(STAFF, ADA);
        groups.rename(ada, new LoginName("lovelace"));
        assertEquals(List.of(new LoginName("lovelace")), groups.users(STAFF));
        groups.removeFromAll(ada);
        assertEquals(Set.of(), groups.of(ada));
        assertEquals(List.of(), listed());
    }

    /** An account whose login name looks like a group shares mailboxes; it gives no rights. */
    @Test
    void accountsAreNoGroups() {
        var account = new SharingRecords.Owner(new AccountId(new UUID(5, 5)), STAFF.identifier());
        store.sharing().put(ada, account);
        Groups.Sharing found = groups.sharing(ada, List.of(ada));
        assertEquals(new Groups.Sharing(Set.of(), List.of(account)), found);
    }

    @Test
    void refusesUnknownUsersAndTooManyGroups() {
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal(new LoginName("nobody")));
        for (int i = 0; i < AccountLimits.GROUPS_OF_USER; i++) {
            groups.add(new GroupName("group" + i), ADA);
        }
        assertEquals(MailError.LIMIT, refusal(ADA));
        groups.add(new GroupName("group0"), ADA);
    }

    @Test
    void groupsThatWereLeftOutStayUntilAllAreNamed() {
        var user = new DirectoryEntry(ADA, ada, PasswordHash.NONE);
        groups.replace(user, Set.of(STAFF));
        groups.replace(user, Set.of(GroupName.UNKNOWN));
        assertEquals(Set.of(STAFF, GroupName.UNKNOWN), groups.of(ada));
        groups.replace(user, Set.of(CHOIR));
        assertEquals(Set.of(CHOIR), groups.of(ada));
    }

    @Test
    void groupsBeyondTheLimitAreUnknownAndDisplaceNone() {
        var user = new DirectoryEntry(ADA, ada, PasswordHash.NONE);
        groups.replace(user, Set.of(STAFF));
        Set<GroupName> many = new HashSet<>(Set.of(STAFF));
        for (int i = 0; i < AccountLimits.GROUPS_OF_USER; i++) {
            many.add(new GroupName("group" + i));
        }
        groups.replace(user, many);
        many.remove(new GroupName("group99"));
        many.add(GroupName.UNKNOWN);
        assertEquals(many, groups.of(ada));
    }

    private MailError refusal(LoginName user) {
        return assertThrows(MailException.class, () -> groups.add(STAFF, user)).error();
    }

    @Test
    void takesBothSpellingsOfADomainForOneGroup() {
        var unicode = new GroupName("staff@bücher.example");
        var ascii = new GroupName("staff@xn--bcher-kva.example");
        groups.add(unicode, ADA);
        groups.add(ascii, EVE);

        assertEquals(Set.of(unicode, ascii), groups.of(ada));
        assertEquals(List.of(ADA, EVE), groups.users(ascii));
        assertEquals(1, listed().size());
        groups.remove(ascii, ADA);
        assertEquals(Set.of(), groups.of(ada));
    }
}
