package io.culver.accounts.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.DirectoryRig;
import io.culver.accounts.password.HashSchemes;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Logins of users whose password hash another system made. */
class AuthenticatorTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));
    private static final Secret PASSWORD = Secret.of("Gr\u00FC\u00DFe 5\u20AC");
    private static final PasswordHash FOREIGN =
            HashSchemes.accept("{SSHA}FZHwMnq82ROMeB8Ls0cCNhUrEpiGobmu");

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final AccountDirectory directory = rig.store.directory();

    private Identity logIn(Secret password) {
        return logIn(ADA, password, Optional.empty());
    }

    private Identity logIn(LoginName user, Secret password, Optional<LoginName> actingFor) {
        return rig.logIn(Credential.password(user, password), actingFor);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void renewsTheHashAtTheFirstLogin() {
        directory.add(new DirectoryEntry(ADA, ACCOUNT, FOREIGN));

        assertEquals(ACCOUNT, logIn(PASSWORD).account());

        PasswordHash renewed = stored();
        assertTrue(rig.passwords.isCurrent(renewed));
        assertTrue(HashSchemes.verifier(renewed).matches(PASSWORD));
        assertEquals(ACCOUNT, logIn(PASSWORD).account());
        assertEquals(renewed, stored());
    }

    @Test
    void keepsTheHashAfterAWrongPassword() {
        directory.add(new DirectoryEntry(ADA, ACCOUNT, FOREIGN));

        var refusal = assertThrows(MailException.class, () -> logIn(Secret.of("secret")));

        assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        assertEquals(FOREIGN, stored());
    }

    @Test
    void acceptsEachNameOfAnAccountAndReturnsItsLoginName() {
        var alias = new LoginName("countess");
        directory.add(new DirectoryEntry(ADA, ACCOUNT, FOREIGN, Set.of(alias), false));

        var expected = new Identity(ACCOUNT, ADA, Identity.PASSWORD);
        assertEquals(expected, logIn(alias, PASSWORD, Optional.empty()));
        assertEquals(expected, logIn(alias, PASSWORD, Optional.of(alias)));
        assertEquals(expected, logIn(ADA, PASSWORD, Optional.of(alias)));
    }

    @Test
    void refusesDisabledAccountsLikeWrongPasswords() {
        directory.add(new DirectoryEntry(ADA, ACCOUNT, FOREIGN, Set.of(), true));
        for (Secret password : List.of(PASSWORD, Secret.of("secret"))) {
            var refusal = assertThrows(MailException.class, () -> logIn(password));
            assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        }
        assertEquals(FOREIGN, stored());
    }

    private PasswordHash stored() {
        return directory.find(ADA).orElseThrow().hash();
    }
}
