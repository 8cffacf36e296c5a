package io.culver.node.feature.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.testkit.CountedCalls;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AccountSampleTest {
    private final CountedCalls calls = new CountedCalls();

    private AccountSample sampleOf(int accounts) {
        AccountDirectory directory = MemoryAccountStore.open().directory();
        var random = new Random(1);
        for (int i = 0; i < accounts; i++) {
            var account = new AccountId(new UUID(random.nextLong(), random.nextLong()));
            assertTrue(
                    directory.add(
                            new DirectoryEntry(
                                    new LoginName("user" + i), account, PasswordHash.NONE)));
        }
        AccountSample sample = AccountSample.of(calls.of(AccountDirectory.class, directory));
        assertEquals(ObjectLimits.STATUS_ACCOUNTS, Set.copyOf(sample.accounts()).size());
        return sample;
    }

    @Test
    void fewAccountsAreCounted() {
        assertEquals(5_000, sampleOf(5_000).total());
    }

    @Test
    @Tag("slow")
    void manyAreEstimatedFromSomeSlices() {
        assertEquals(190_000, (double) sampleOf(190_000).total(), 19_000);
        assertEquals(Map.of("AccountDirectory.forEach", 6L), calls.take());
    }
}
