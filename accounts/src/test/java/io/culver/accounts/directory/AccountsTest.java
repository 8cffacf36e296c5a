package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What operators do with accounts. */
class AccountsTest {
    private static final LoginName ADA = new LoginName("ada@example.org");
    private static final LoginName ALIAS = new LoginName("ada.king@example.org");
    private static final LoginName LOVELACE = new LoginName("lovelace@example.org");
    private static final Secret PASSWORD = Secret.of("correct horse");

    private final ManualClock clock = new ManualClock();
    private final Random random = new Random(1);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AccountStore store = MemoryAccountStore.open();
    private final Passwords passwords =
            new Passwords(clock, random, DataSize.ofKibibytes(8), 1, Passwords.REMEMBERED, meters);
    private final Accounts accounts =
            new Accounts(store, new MemoryMail(clock), passwords, clock, random);

    @AfterEach
    void close() {
        passwords.close();
    }

    @Test
    void announcesChangesOfAccess() {
        AccountId ada = accounts.add(ADA, PASSWORD);
        List<String> announced = new ArrayList<>();
        accounts.onAccessChange((account, change) -> announced.add(change + " " + account));

        accounts.setPassword(ADA, Secret.of("battery staple"));
        accounts.setDisabled(ADA, true);
        accounts.setDisabled(ADA, false);
        accounts.deletion().delete(ADA);

        assertEquals(List.of("PASSWORD " + ada, "DISABLED " + ada, "DELETED " + ada), announced);
    }

    @Test
    void renamesAnAccountWithItsAliases() {
        AccountId ada = accounts.add(ADA, PASSWORD);
        accounts.names().addAlias(ADA, ALIAS);
        accounts.names().rename(ALIAS, LOVELACE, true);

        assertEquals(
                new DirectoryEntry(LOVELACE, ada, hash(), Set.of(ADA, ALIAS), false), entry(ADA));

        accounts.names().removeAlias(LOVELACE, ADA);
        accounts.names().rename(LOVELACE, ADA, false);
        assertEquals(new DirectoryEntry(ADA, ada, hash(), Set.of(ALIAS), false), entry(ALIAS));
        assertEquals(MailError.NO_SUCH_ACCOUNT, refusal(() -> accounts.find(LOVELACE)));
    }

    private DirectoryEntry entry(LoginName name) {
        return store.directory().find(name).orElseThrow();
    }

    /** The hash of the only account. */
    private PasswordHash hash() {
        List<PasswordHash> hashes = new ArrayList<>();
        store.directory().forEach(it -> hashes.add(it.hash()));
        assertEquals(1, hashes.size());
        return hashes.getFirst();
    }

    private static MailError refusal(Executable command) {
        return assertThrows(MailException.class, command).error();
    }

    @Test
    void refusesNamesThatCannotBe() {
        accounts.add(ADA, PASSWORD);
        accounts.add(LOVELACE, PASSWORD);
        assertEquals(
                MailError.ALREADY_EXISTS,
                refusal(() -> accounts.names().rename(ADA, LOVELACE, false)));
        assertEquals(
                MailError.ALREADY_EXISTS, refusal(() -> accounts.names().addAlias(ADA, LOVELACE)));
        assertEquals(MailError.INVALID, refusal(() -> accounts.names().removeAlias(ADA, ALIAS)));
        accounts.names().addAlias(ADA, ALIAS);
        assertEquals(MailError.INVALID, refusal(() -> accounts.deletion().delete(ALIAS)));
        for (int i = 1; i < AccountLimits.ALIASES; i++) {
            accounts.names().addAlias(ADA, new LoginName("ada" + i));
        }
        assertEquals(
                MailError.LIMIT,
                refusal(() -> accounts.names().addAlias(ADA, new LoginName("more"))));
    }

    /** Another account got one of the aliases after the deletion. */
    @Test
    void restoresDeletedAccountsWithTheirFreeAliases() {
        AccountId ada = accounts.add(ADA, PASSWORD);
        accounts.names().addAlias(ADA, ALIAS);
        accounts.names().addAlias(ADA, new LoginName("countess"));
        accounts.deletion().delete(ADA);
        accounts.add(ALIAS, PASSWORD);

        accounts.deletion().undelete(ADA, UnaryOperator.identity());

        assertEquals(ada, accounts.find(new LoginName("countess")));
        assertEquals(Set.of(new LoginName("countess")), entry(ADA).aliases());
    }

    /** Otherwise the sessions of a deleted account could stay open. */
    @Test
    void repeatsAnAnnouncementThatFailed() {
        accounts.add(ADA, PASSWORD);
        List<AccessChange> announced = new ArrayList<>();
        accounts.onAccessChange((_, change) -> {
            announced.add(change);
            if (announced.size() == 1) {
                throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
            }
        });

        assertThrows(MailException.class, () -> accounts.deletion().delete(ADA));
        accounts.intents().finishOwn();

        assertEquals(List.of(AccessChange.DELETED, AccessChange.DELETED), announced);
    }
}
