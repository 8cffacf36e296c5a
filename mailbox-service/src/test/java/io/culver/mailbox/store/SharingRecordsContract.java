package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.accounts.store.SharingRecords.Owner;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;

/** The contract of {@link SharingRecords}. */
public abstract class SharingRecordsContract {
    private static final int MANY = 100;

    private final AccountId user = new AccountId(UUID.randomUUID());
    private final Owner first = owner(1, "info@example.org");
    private final Owner second = owner(2, "jörg@example.org");

    protected abstract SharingRecords records();

    private static Owner owner(long id, String login) {
        return new Owner(new AccountId(new UUID(id, 0)), new LoginName(login));
    }

    @Test
    void returnsTheAccountsThatShareWithOneUser() {
        AccountId other = new AccountId(new UUID(user.value().getMostSignificantBits(), 7));
        records().put(user, second);
        records().put(user, first);
        records().put(other, second);

        assertEquals(List.of(first, second), records().owners(List.of(user), MANY));
        assertEquals(List.of(first), records().owners(List.of(user), 1));
        assertEquals(List.of(second), records().owners(List.of(other), MANY));
        assertEquals(List.of(second, first), records().owners(List.of(other, user), 1));
    }

    /** Ids are random: some begin or end with the smallest or the largest octet. */
    @Test
    void findsAccountsWithAnyId() {
        List<Owner> all = List.of(owner(0, "zero@example.org"), owner(-1, "last@example.org"));
        all.forEach(it -> records().put(user, it));
        assertEquals(Set.copyOf(all), Set.copyOf(records().owners(List.of(user), MANY)));
        records().deleteAll(user);
        assertEquals(List.of(), records().owners(List.of(user), MANY));
    }

    @Test
    void replacesTheName() {
        Owner renamed = owner(1, "contact@example.org");
        records().put(user, first);
        records().put(user, renamed);
        assertEquals(List.of(renamed), records().owners(List.of(user), MANY));
    }

    @Test
    void keepsWhichAccountsBelongToNoUser() {
        Owner shared = new Owner(first.account(), first.login(), true);
        records().put(user, shared);
        records().put(user, second);
        assertEquals(List.of(shared, second), records().owners(List.of(user), MANY));
    }

    @Test
    void deletesOneAccount() {
        records().put(user, first);
        records().put(user, second);
        records().delete(user, first.account());
        records().delete(user, first.account());
        assertEquals(List.of(second), records().owners(List.of(user), MANY));
    }

    @Test
    void addsAndRemovesInOrder() {
        for (int i = 0; i < 3; i++) {
            records().put(user, first);
            records().put(user, first);
            assertEquals(List.of(first), records().owners(List.of(user), MANY));
            records().delete(user, first.account());
            records().delete(user, first.account());
            assertEquals(List.of(), records().owners(List.of(user), MANY));
        }
    }

    @Test
    void deletesAllOfAUser() {
        records().put(user, first);
        records().put(user, second);
        records().deleteAll(user);
        records().deleteAll(user);
        assertEquals(List.of(), records().owners(List.of(user), MANY));
    }

    @Test
    void findsOneRecordAndHasItInOneSlice() {
        records().put(user, first);
        assertEquals(Optional.of(first), records().find(user, first.account()));
        assertEquals(Optional.empty(), records().find(user, second.account()));
        List<List<AccountId>> visited = new ArrayList<>();
        DirectorySlice.ALL.forEach(
                it -> records().forEach(it, it, (one, owner) -> visited.add(List.of(one, owner))));
        assertEquals(1, Collections.frequency(visited, List.of(user, first.account())));

        visited.clear();
        for (List<DirectorySlice> some :
                DirectorySlice.ALL.stream().gather(Gatherers.windowFixed(300)).toList()) {
            records()
                    .forEach(
                            some.getFirst(),
                            some.getLast(),
                            (one, owner) -> visited.add(List.of(one, owner)));
        }
        assertEquals(1, Collections.frequency(visited, List.of(user, first.account())));
    }
}
