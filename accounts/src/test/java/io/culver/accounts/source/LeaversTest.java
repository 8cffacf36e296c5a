package io.culver.accounts.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.source.IdentitySources.Entry;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the directory's answers and its absence mean for a person. */
class LeaversTest implements IdentitySources.Passwords {
    private final ManualClock clock = new ManualClock();
    private final AccountStore store = MemoryAccountStore.open();
    private Leavers leavers = start();
    private final DirectoryEntry ada =
            new DirectoryEntry(
                    new LoginName("ada"), new AccountId(new UUID(0, 1)), PasswordHash.NONE);
    private String entry = "01";
    private Optional<Set<GroupName>> groups = Optional.empty();
    private Optional<Boolean> answer = Optional.empty();

    @Override
    public Optional<ExternalUser> verify(LoginName user, Secret password) {
        return Optional.empty();
    }

    @Override
    public Set<Entry> entries(Set<LoginName> names) {
        return answer.orElseThrow(() -> new MailException(MailError.UNAVAILABLE, "away"))
                ? Set.of()
                : Set.of(new Entry(entry, groups, PasswordStamp.UNSTATED));
    }

    @Override
    public boolean hasAllUsers() {
        return true;
    }

    private Leavers start() {
        return new Leavers(new IdentitySources(Map.of(), this, Optional.empty()), store, clock);
    }

    @BeforeEach
    void addAda() {
        assertTrue(store.directory().add(ada));
    }

    private boolean hasLeftAfter(Optional<Boolean> next) {
        answer = next;
        clock.advance(Leavers.KEPT);
        return leavers.include(ada);
    }

    @Test
    void takesTheGroupsOfTheOwnEntryAndKeepsThemWhileTheDirectoryIsAway() {
        List<Set<GroupName>> taken = new ArrayList<>();
        leavers.onGroups((_, it) -> taken.add(it));
        Set<GroupName> staff = Set.of(new GroupName("staff"));
        groups = Optional.of(staff);
        assertFalse(hasLeftAfter(Optional.of(false)));
        assertFalse(hasLeftAfter(Optional.of(false)));
        groups = Optional.of(Set.of());
        assertFalse(hasLeftAfter(Optional.empty()));
        assertEquals(List.of(staff), taken);

        assertFalse(hasLeftAfter(Optional.of(false)));
        entry = "02";
        groups = Optional.of(staff);
        assertTrue(hasLeftAfter(Optional.of(false)));
        assertEquals(List.of(staff, Set.of()), taken);
    }

    @Test
    void anEntryWithoutItsIdOpensNoLinkedAccountAndEndsNothing() {
        assertTrue(leavers.isOwnEntry(ada, ""));
        assertFalse(hasLeftAfter(Optional.of(false)));
        entry = "";
        assertFalse(hasLeftAfter(Optional.of(false)));
        assertFalse(leavers.isOwnEntry(ada, ""));
    }

    @Test
    void leavingDoesNotChangeTheStandingOfADisabledAccount() {
        List<AccountId> changed = new ArrayList<>();
        leavers.onChange(changed::add);
        assertTrue(hasLeftAfter(Optional.of(true)));
        assertFalse(hasLeftAfter(Optional.of(false)));
        assertEquals(
                AccountDirectory.Outcome.DONE,
                store.directory().replace(ada, ada.withDisabled(true)));
        answer = Optional.of(true);
        clock.advance(Leavers.KEPT);
        assertTrue(leavers.include(ada.withDisabled(true)));
        assertEquals(List.of(ada.account(), ada.account()), changed);
    }

    @Test
    void nobodyLeavesByAFormerName() {
        DirectoryEntry renamed = ada.with(new LoginName("countess"), Set.of());
        assertEquals(AccountDirectory.Outcome.DONE, store.directory().replace(ada, renamed));
        assertFalse(hasLeftAfter(Optional.of(true)));
        assertFalse(leavers.wasRefused(ada.account()));
    }

    @Test
    void aUserOfTokensHasLeftOnlyIfTheyHadAnEntry() {
        LoginMethod tokens = _ -> new ExternalUser(ada.login(), false);
        leavers =
                new Leavers(
                        new IdentitySources(Map.of("token", tokens), this, Optional.empty()),
                        store,
                        clock);
        assertTrue(hasLeftAfter(Optional.of(true)));
        assertFalse(leavers.includeForCertain(ada));
        assertFalse(hasLeftAfter(Optional.of(false)));
        assertTrue(hasLeftAfter(Optional.of(true)));
        assertTrue(leavers.includeForCertain(ada));
    }

    @Test
    void theIdOfOneClientDoesNotOpenAnAccountThatIsLinkedForAll() {
        LinkedSubjects subjects = leavers.subjects();
        assertTrue(
                subjects.admits(
                        ada.account(), new LinkedSubjects.Subject("issuer", "1"), () -> false));
        assertFalse(
                subjects.admits(
                        ada.account(),
                        new LinkedSubjects.Subject("issuer", "phone", "2"),
                        () -> false));
    }

    @Test
    void theLastAnswerHoldsWhileTheDirectoryIsAway() {
        assertFalse(hasLeftAfter(Optional.empty()));
        assertTrue(hasLeftAfter(Optional.of(true)));
        assertFalse(leavers.include(ada.with(new PasswordHash("$own"))));
        leavers = start();
        assertTrue(hasLeftAfter(Optional.empty()));
        assertFalse(hasLeftAfter(Optional.of(false)));
        assertFalse(hasLeftAfter(Optional.empty()));
    }

    @Test
    void aLaterEntryWithTheNameIsAnotherPersonUntilItIsLinked() {
        assertFalse(hasLeftAfter(Optional.of(false)));
        entry = "02";
        leavers = start();
        assertTrue(hasLeftAfter(Optional.of(false)));
        assertFalse(leavers.isOwnEntry(ada, "02"));

        leavers.relink(ada.account());

        assertFalse(leavers.include(ada));
        assertTrue(leavers.isOwnEntry(ada, "02"));
        assertFalse(leavers.isOwnEntry(ada, "01"));
    }
}
