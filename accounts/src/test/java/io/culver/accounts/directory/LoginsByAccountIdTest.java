package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.limits.RecordedNameLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.login.PastNames;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoginsByAccountIdTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));
    private static final LoginName ADA = new LoginName("ada@a.example");
    private static final LoginName MOVED = new LoginName("ada@b.example");

    private final ManualClock clock = new ManualClock();
    private final AccountStore store = MemoryAccountStore.open();
    private final LoginsByAccountId names =
            new LoginsByAccountId(store.registry(), store.directory(), new NameForms(""), clock);
    private final AccountDirectory directory = new RecordingDirectory(store.directory(), names);

    private static DirectoryEntry entry(LoginName login) {
        return new DirectoryEntry(login, ACCOUNT, PasswordHash.NONE);
    }

    private Optional<LoginName> current() {
        return names.find(ACCOUNT).map(PastNames::current);
    }

    @BeforeEach
    void addAccount() {
        assertTrue(directory.add(entry(ADA)));
        assertEquals(Optional.empty(), current(), "nothing is recorded until it is needed");
        names.recordAll(_ -> true);
        assertEquals(Optional.of(ADA), current());
    }

    @Test
    void aRenamingThatFailsChangesNothing() {
        assertTrue(
                directory.add(
                        new DirectoryEntry(
                                MOVED, new AccountId(new UUID(0, 2)), PasswordHash.NONE)));

        assertEquals(AccountDirectory.Outcome.TAKEN, directory.replace(entry(ADA), entry(MOVED)));

        assertEquals(Optional.of(ADA), names.find(ACCOUNT).orElseThrow().at(clock.instant()));
    }

    @Test
    void aRenamingCountsIfItsNodeDiesAfterIt() {
        Instant before = clock.instant();
        clock.advance(Duration.ofSeconds(1));
        Supplier<Boolean> dying =
                () -> {
                    var _ = store.directory().replace(entry(ADA), entry(MOVED));
                    throw new IllegalStateException("killed");
                };

        assertThrows(IllegalStateException.class, () -> names.naming(ACCOUNT, ADA, MOVED, dying));

        assertEquals(Optional.of(MOVED), current());
        assertEquals(Optional.of(ADA), names.find(ACCOUNT).orElseThrow().at(before));
        assertTrue(names.domainsOf(ACCOUNT).contains(new DomainName("b.example")));
    }

    @Test
    void afterAnUnrecordedRenamingThePastBelongsToNoDomain() {
        Instant before = clock.instant();
        clock.advance(Duration.ofSeconds(1));
        var _ = store.directory().replace(entry(ADA), entry(MOVED));
        assertEquals(Optional.empty(), current());

        names.recordAll(_ -> true);

        assertEquals(Optional.of(MOVED), current());
        assertEquals(Optional.empty(), names.find(ACCOUNT).orElseThrow().at(before));
    }

    @Test
    void remembersOnlyTheLatestNames() {
        for (int i = 0; i < RecordedNameLimits.PERIODS; i++) {
            var _ =
                    directory.replace(
                            entry(current().orElseThrow()), entry(new LoginName("ada" + i)));
        }

        assertEquals(
                RecordedNameLimits.PERIODS, names.find(ACCOUNT).orElseThrow().periods().size());
        assertEquals(Optional.empty(), names.find(ACCOUNT).orElseThrow().at(Instant.EPOCH));
    }

    @Test
    void theRecordGoesWithTheAccount() {
        directory.forgetDeletion(ACCOUNT); // as after an undeletion
        assertEquals(Optional.of(ADA), current());

        assertTrue(directory.delete(ADA, clock.instant()));
        directory.forgetDeletion(ACCOUNT);

        assertEquals(List.of(), store.registry().list("names/1", "", 10));
    }
}
