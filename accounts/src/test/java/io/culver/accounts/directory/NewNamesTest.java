package io.culver.accounts.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names that accounts cannot get any more, but may have. */
class NewNamesTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final Secret PASSWORD = Secret.of("secret");

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final Accounts accounts = rig.accounts;
    private final AccountId ada = accounts.add(ADA, PASSWORD);

    @AfterEach
    void close() {
        rig.close();
    }

    private static NewAccount imported(LoginName login, LoginName... aliases) {
        return new NewAccount(
                login, Set.of(aliases), new NewAccount.Credential.Password(PASSWORD), Map.of());
    }

    private static void assertRefused(String reason, Executable command) {
        var refusal = assertThrows(MailException.class, command);
        assertEquals(MailError.INVALID, refusal.error());
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
    }

    private void assertNoLoginName(String reason, LoginName name) {
        assertRefused(reason, () -> accounts.add(name, PASSWORD));
        assertRefused(reason, () -> accounts.add(imported(name)));
        assertRefused(reason, () -> accounts.findOrAdd(name));
        assertRefused(reason, () -> accounts.rename(ADA, name, false));
    }

    @ParameterizedTest
    @CsvSource({"202E", "200B", "200D", "00AD", "FEFF", "2066", "034F", "FE0F", "E0041", "FFFD"})
    void refusesInvisibleCharacters(String hex) {
        var name = new LoginName("e" + Character.toString(Integer.parseInt(hex, 16)) + "ve");

        assertNoLoginName("U+" + hex, name);
        assertRefused("U+" + hex, () -> accounts.names().addAlias(ADA, name));
        assertRefused("U+" + hex, () -> accounts.add(imported(new LoginName("eve"), name)));
        assertRefused("U+" + hex, () -> accounts.groups().add(new GroupName(name.value()), ADA));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../x", "ada//sent", "/", ".", "..", "\uFF0F"})
    void refusesWhatCannotBeALevelOfAMailboxName(String name) {
        assertNoLoginName("part of mailbox names", new LoginName(name));
    }

    @Test
    void refusesTooManyOctets() {
        assertNoLoginName("255 octets", new LoginName("ü".repeat(128)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "...",
                "a..b",
                "sales/north",
                "jürgen",
                "\u0645\u06CC\u200C\u0631",
                "a@xn--10cl1a0b660p.com"
            })
    void acceptsOtherNames(String name) {
        assertTrue(accounts.add(imported(new LoginName(name), new LoginName("a/b@example.org"))));
    }

    @Test
    void existingAccountsKeepTheirNames() {
        var name = new LoginName("../\u202Ex");
        DirectoryEntry entry = accounts.names().entry(ADA);
        var _ = rig.store.directory().replace(entry, entry.with(name, Set.of()));

        accounts.setPassword(name, PASSWORD);
        accounts.names().addAlias(name, ADA);
        assertFalse(accounts.add(imported(name)));
        accounts.deletion().delete(name);
        accounts.deletion().undelete(name, UnaryOperator.identity());
        assertEquals(ada, rig.logIn(Credential.password(name, PASSWORD)).account());
    }
}
