package io.culver.mailbox.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The contract of {@link CredentialStore}. */
public abstract class CredentialStoreContract {
    private static final int RACERS = 8;

    /** Leaves room for encryption. */
    private static final int LARGEST = AccountLimits.CREDENTIAL_OCTETS - 32;

    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract CredentialStore credentials();

    @Test
    void listsTheCredentialsOfOneAccountByTheirIds() {
        var before = new AccountId(next(account.value(), -1));
        var after = new AccountId(next(account.value(), 1));
        StoredCredential phone = credential("k3-phone", 40);
        StoredCredential laptop = credential("a2", LARGEST);
        StoredCredential other = credential("a2", 3);
        assertEquals(List.of(), credentials().list(account));
        assertTrue(credentials().add(account, phone));
        assertTrue(credentials().add(account, laptop));
        assertTrue(credentials().add(before, other));
        assertTrue(credentials().add(after, other));
        assertEquals(List.of(laptop, phone), credentials().list(account));
        assertEquals(List.of(other), credentials().list(before));
        assertEquals(List.of(other), credentials().list(after));
    }

    @Test
    void refusesAnIdThatExists() {
        StoredCredential first = credential("totp", 20);
        assertTrue(credentials().add(account, first));
        assertFalse(credentials().add(account, credential("totp", 21)));
        assertEquals(List.of(first), credentials().list(account));
    }

    @Test
    void replacesOnlyWhatIsExpected() {
        StoredCredential first = credential("totp", 20);
        StoredCredential second = credential("totp", 21);
        assertFalse(credentials().replace(account, first, second.value()));
        assertEquals(List.of(), credentials().list(account));

        assertTrue(credentials().add(account, first));
        assertFalse(credentials().replace(account, second, first.value()));
        assertTrue(credentials().replace(account, first, second.value()));
        assertFalse(credentials().replace(account, first, second.value()));
        assertEquals(List.of(second), credentials().list(account));
    }

    @Test
    void deletesOneCredential() {
        StoredCredential first = credential("a", 20);
        StoredCredential second = credential("b", 20);
        assertTrue(credentials().add(account, first));
        assertTrue(credentials().add(account, second));
        assertTrue(credentials().delete(account, "a"));
        assertFalse(credentials().delete(account, "a"));
        assertEquals(List.of(second), credentials().list(account));
        assertTrue(credentials().add(account, first));
        assertEquals(List.of(first, second), credentials().list(account));
    }

    @Test
    void deletesAllCredentialsOfOneAccount() {
        var other = new AccountId(next(account.value(), 1));
        StoredCredential kept = credential("a", 20);
        credentials().deleteAll(account);
        assertTrue(credentials().add(account, credential("a", 10)));
        assertTrue(credentials().add(account, credential("b", 10)));
        assertTrue(credentials().add(other, kept));
        credentials().deleteAll(account);
        assertEquals(List.of(), credentials().list(account));
        assertEquals(List.of(kept), credentials().list(other));
    }

    @Test
    void refusesValuesThatAreTooLarge() {
        StoredCredential first = credential("a", 20);
        assertTrue(credentials().add(account, first));
        Octets tooLarge = Octets.wrap(new byte[AccountLimits.CREDENTIAL_OCTETS + 1]);
        assertThrows(
                IllegalArgumentException.class,
                () -> credentials().replace(account, first, tooLarge));
        assertEquals(List.of(first), credentials().list(account));
    }

    @Test
    void oneConcurrentReplacementSucceeds() throws Exception {
        StoredCredential current = credential("totp", 100);
        assertTrue(credentials().add(account, current));
        for (int round = 0; round < 5; round++) {
            StoredCredential expected = current;
            int size = 1 + RACERS * round;
            List<Boolean> won =
                    Racing.all(
                            RACERS,
                            i ->
                                    credentials()
                                            .replace(
                                                    account,
                                                    expected,
                                                    credential("totp", size + i).value()));
            assertEquals(1, won.stream().filter(it -> it).count());
            current = credential("totp", size + won.indexOf(true));
            assertEquals(List.of(current), credentials().list(account));
        }
    }

    private static UUID next(UUID id, int step) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() + step);
    }

    /** Credentials of the same size have the same value. */
    private static StoredCredential credential(String id, int size) {
        byte[] value = new byte[size];
        value[size / 2] = (byte) 0xFF;
        return new StoredCredential(id, Octets.wrap(value));
    }
}
