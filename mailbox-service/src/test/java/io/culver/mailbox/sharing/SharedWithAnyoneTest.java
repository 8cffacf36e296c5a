package io.culver.mailbox.sharing;

import static io.culver.accounts.store.SharingRecords.ANYONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.directory.SharedWithAnyone;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.accounts.store.SharingRecords.Owner;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** What users find of accounts that share mailboxes with everybody, and what that costs. */
class SharedWithAnyoneTest {
    private static final Owner NEWS =
            new Owner(new AccountId(new UUID(1, 2)), new LoginName("news"));

    private final AccountStore memory = MemoryAccountStore.open();
    private final ManualClock clock = new ManualClock();
    private final AccountStore node =
            new AccountStore(
                    memory.directory(),
                    memory.credentials(),
                    memory.logins(),
                    memory.grants(),
                    new SharedWithAnyone(new CountingRecords(), clock),
                    memory.registry());
    private final AclIdentifiers identifiers = new AclIdentifiers(node, Runnable::run);
    private int reads;
    private Runnable afterRead = () -> {};

    private final class CountingRecords implements SharingRecords {
        @Override
        public List<Owner> owners(List<AccountId> users, int limit) {
            List<Owner> owners = memory.sharing().owners(users, limit);
            if (users.contains(ANYONE)) {
                reads++;
                afterRead.run();
            }
            return owners;
        }

        @Override
        public void put(AccountId user, Owner owner) {
            memory.sharing().put(user, owner);
        }

        @Override
        public void delete(AccountId user, AccountId owner) {
            memory.sharing().delete(user, owner);
        }

        @Override
        public void forEach(
                DirectorySlice first,
                DirectorySlice last,
                BiConsumer<AccountId, AccountId> visitor) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void deleteAll(AccountId user) {
            memory.sharing().deleteAll(user);
        }

        @Override
        public Optional<Owner> find(AccountId user, AccountId owner) {
            return owners(List.of(user), Integer.MAX_VALUE).stream()
                    .filter(it -> it.account().equals(owner))
                    .findAny();
        }
    }

    private List<Owner> foundByAnotherUser() {
        return identifiers.sharing(new AccountId(UUID.randomUUID())).owners();
    }

    @Test
    void allUsersShareOneRead() {
        memory.sharing().put(ANYONE, NEWS);
        for (int i = 0; i < 100; i++) {
            assertEquals(List.of(NEWS), foundByAnotherUser());
        }
        assertEquals(1, reads);
    }

    @Test
    void changesOfThisNodeShowAtOnce() {
        assertEquals(List.of(), foundByAnotherUser());
        node.sharing().put(ANYONE, NEWS);
        assertEquals(List.of(NEWS), foundByAnotherUser());
        node.sharing().delete(ANYONE, NEWS.account());
        assertEquals(List.of(), foundByAnotherUser());
    }

    @Test
    void aChangeDuringAReadShowsAfterIt() {
        afterRead = () -> node.sharing().put(ANYONE, NEWS);
        assertEquals(List.of(), foundByAnotherUser());
        assertEquals(List.of(NEWS), foundByAnotherUser());
    }

    @Test
    void changesOfOtherNodesShowAfterFiveSeconds() {
        assertEquals(List.of(), foundByAnotherUser());
        memory.sharing().put(ANYONE, NEWS);
        clock.advance(Duration.ofSeconds(5));
        assertEquals(List.of(NEWS), foundByAnotherUser());
    }
}
