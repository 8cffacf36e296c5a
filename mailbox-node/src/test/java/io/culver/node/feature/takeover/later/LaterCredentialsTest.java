package io.culver.node.feature.takeover.later;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.ExtraCredential.SecondFactor;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaterCredentialsTest {
    private static final DirectoryEntry ADA =
            new DirectoryEntry(
                    new LoginName("ada"), new AccountId(new UUID(1, 2)), PasswordHash.NONE);

    private final CredentialRepository stored =
            new CredentialRepository(MemoryAccountStore.open().credentials());
    private final List<PasswordHash> passwords = new ArrayList<>();

    private final List<PasswordHash> retired = new ArrayList<>();

    private static SecondFactor factor(int seed, long step, int... codes) {
        return new SecondFactor(
                octets(seed),
                step,
                IntStream.of(codes).mapToObj(LaterCredentialsTest::octets).toList());
    }

    private static Octets octets(int value) {
        var all = new byte[32];
        all[0] = (byte) value;
        return Octets.wrap(all);
    }

    private List<ExtraCredential> after(
            boolean isConfirmed, PasswordHash hash, ExtraCredential... later) {
        new LaterCredentials(hash, List.of(later))
                .repeatIn(
                        new LaterCredentials.Target(
                                ADA, stored, passwords::add, retired::add, _ -> {}),
                        isConfirmed)
                .forEach(it -> it.action().run());
        return stored.list(ADA.account());
    }

    @Test
    void aLaterSecondFactorIsLockedUntilItIsConfirmed() {
        stored.put(ADA.account(), factor(1, 0, 7));

        assertEquals(
                List.of(new SecondFactor(Octets.EMPTY, 0, List.of())),
                after(false, ADA.hash(), factor(2, 5, 8)));
        assertEquals(List.of(factor(2, 5, 8)), after(true, ADA.hash(), factor(2, 5, 8)));
    }

    @Test
    void usedRecoveryCodesStayUsedAndLaterOnesAreNotTaken() {
        stored.put(ADA.account(), factor(1, 3, 7, 8));

        assertEquals(List.of(factor(1, 5, 8)), after(false, ADA.hash(), factor(1, 5, 8, 9)));
    }

    @Test
    void aSecondFactorThatWasRemovedStays() {
        stored.put(ADA.account(), factor(1, 0));

        assertEquals(List.of(factor(1, 0)), after(true, ADA.hash()));
    }

    @Test
    void aLaterOwnPasswordEndsThatOfTheDirectory() {
        assertEquals(List.of(), after(false, new PasswordHash("$later")));
        assertEquals(List.of(PasswordHash.LOCKED), passwords);
        assertEquals(List.of(new PasswordHash("$later"), ADA.hash()), retired);
        assertTrue(ADA.with(PasswordHash.LOCKED).hasPassword());
    }
}
