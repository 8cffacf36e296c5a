package io.culver.accounts.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.DirectoryRig;
import io.culver.accounts.source.IdentitySources;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.SessionFilter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Logins with an authorization identity. RFC 4616 §2 */
class ActingUsersTest {
    private static final Secret PASSWORD = Secret.of("correct horse");
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginName MIGRATION = new LoginName("migration");

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final ActingUsers actingUsers = rig.actingUsers;
    private final AccountId ada = rig.accounts.add(ADA, PASSWORD);
    private final AccountId migration = rig.accounts.add(MIGRATION, PASSWORD);

    @AfterEach
    void close() {
        rig.close();
    }

    private Identity actFor(LoginName other) {
        return rig.logIn(Credential.password(MIGRATION, PASSWORD), Optional.of(other));
    }

    private void assertRefused(String reason, LoginName other) {
        var refusal = assertThrows(MailException.class, () -> actFor(other));
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        assertEquals(reason, refusal.getMessage());
    }

    @Test
    void opensTheMailOfOthersOnlyWhileItIsAllowed() {
        assertRefused("May not act for others", ADA);
        actingUsers.add(migration);

        assertEquals(ada, actFor(ADA).account());
        assertEquals(ADA, actFor(ADA).user());
        assertEquals(migration, actFor(MIGRATION).account());
        assertRefused("Nobody to act for", new LoginName("nobody"));

        actingUsers.remove(migration);
        assertRefused("May not act for others", ADA);
        assertEquals(List.of(migration + " acts-for-others"), rig.revoked);
    }

    @Test
    void disabledAccountsStayClosed() {
        actingUsers.add(migration);
        rig.accounts.setDisabled(ADA, true);

        assertRefused("Account disabled", ADA);
    }

    /**
     * For example, a new password of the acting user also ends their sessions in other accounts.
     */
    @Test
    void sessionsForOthersBelongToTheActingUserToo() {
        actingUsers.add(migration);
        Identity acting = actFor(ADA);
        Identity own = rig.logIn(Credential.password(ADA, PASSWORD));

        assertEquals(Optional.of(migration), acting.actingAccount());
        for (SessionFilter filter :
                List.of(
                        new SessionFilter.OfAccount(migration),
                        new SessionFilter.OfCredential(migration, Identity.PASSWORD))) {
            assertTrue(filter.matches(acting, ""));
            assertFalse(filter.matches(own, ""));
        }
        assertTrue(new SessionFilter.OfAccount(ada).matches(acting, ""));
        assertFalse(new SessionFilter.OfCredential(ada, Identity.PASSWORD).matches(acting, ""));
    }
}
