package io.culver.accounts.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.directory.DirectoryRig;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.LoginMethod;
import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which source decides about a login, and which account it opens. */
class ExternalLoginsTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginName GRACE = new LoginName("grace");
    private static final GroupName STAFF = new GroupName("staff");
    private static final Secret OWN = Secret.of("own password");
    private static final Secret OTHER = Secret.of("other password");

    /** Accepts the name of any user as their token. */
    private final LoginMethod tokens =
            token -> new ExternalUser(new LoginName(token.text(0)), false);

    private final DirectoryRig rig = rig(false);

    private DirectoryRig rig(boolean addsAccounts) {
        return new DirectoryRig(
                new IdentitySources(
                        Map.of(Credential.TOKEN, tokens),
                        (name, password) ->
                                password.equals(OTHER)
                                        ? Optional.of(new ExternalUser(name, addsAccounts))
                                        : Optional.empty(),
                        Optional.empty()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void assertRefused(String reason, Credential credential) {
        var refusal = assertThrows(MailException.class, () -> rig.logIn(credential));
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        assertEquals(reason, refusal.getMessage());
    }

    @Test
    void anAccountsOwnPasswordDecides() {
        AccountId ada = rig.accounts.add(ADA, OWN);

        assertEquals(
                new Identity(ada, ADA, Identity.PASSWORD),
                rig.logIn(Credential.password(ADA, OWN)));
        assertRefused("Wrong password", Credential.password(ADA, OTHER));

        rig.accounts.setPassword(ADA, new NewAccount.Credential.Hash("*"));
        assertRefused("Wrong password", Credential.password(ADA, OWN));
        assertEquals(ada, rig.logIn(Credential.password(ADA, OTHER)).account());
    }

    @Test
    void anotherSourceDecidesWithoutOne() {
        AccountId grace = rig.accounts.findOrAdd(GRACE).account();

        assertEquals(
                new Identity(grace, GRACE, Identity.PASSWORD),
                rig.logIn(Credential.password(GRACE, OTHER)));
        assertRefused("Wrong password", Credential.password(GRACE, OWN));
        assertRefused("Unknown user", Credential.password(ADA, OWN));
        assertRefused("The user has no account", Credential.password(ADA, OTHER));
    }

    /** Users lose the rights of groups that they have left, whoever added them. */
    @Test
    void takesTheGroupsOfUsersFromTheSource() {
        var named = new AtomicReference<>(Optional.of(Set.of(STAFF, new GroupName("choir"))));
        LoginMethod grouped = _ -> new ExternalUser(ADA, false, Optional.empty(), named.get());
        try (var source =
                new DirectoryRig(
                        new IdentitySources(
                                Map.of(Credential.TOKEN, grouped),
                                (_, _) -> Optional.empty(),
                                Optional.empty()))) {
            AccountId ada = source.accounts.add(ADA, OWN);
            source.accounts.groups().add(new GroupName("board"), ADA);
            var token = Credential.token(Secret.of("any"));
            source.logIn(token);
            assertEquals(named.get(), Optional.of(source.accounts.groups().of(ada)));
            named.set(Optional.of(Set.of(STAFF)));
            source.logIn(token);
            named.set(Optional.empty());
            source.logIn(token);
            assertEquals(Set.of(STAFF), source.accounts.groups().of(ada));
        }
    }

    @Test
    void createsAnAccountAtTheFirstLogin() {
        try (DirectoryRig open = rig(true)) {
            var login = Credential.password(GRACE, OTHER);
            Identity grace = open.logIn(login);

            assertEquals(grace, open.logIn(login));
            assertEquals(grace.account(), open.accounts.find(GRACE));
            assertEquals(
                    List.of(grace.account()), open.accounts.existing(List.of(grace.account())));
        }
    }

    @Test
    void aTokenOpensTheAccountOfItsUserAlone() {
        AccountId ada = rig.accounts.add(ADA, OWN);
        rig.accounts.add(GRACE, OWN);
        Secret token = Secret.of("ada");
        var identity = new Identity(ada, ADA, Identity.TOKEN);

        var credential = Credential.token(token);
        assertEquals(identity, rig.logIn(credential));
        assertEquals(identity, rig.logIn(credential, Optional.of(ADA)));
        assertThrows(MailException.class, () -> rig.logIn(credential, Optional.of(GRACE)));
        assertRefused("The user has no account", Credential.token(Secret.of("edsger")));
    }

    @Test
    void aLaterLdapEntryDoesNotGetTheAccount() {
        IdentitySources.Passwords ldap =
                (name, password) ->
                        Optional.of(
                                new ExternalUser(name, true)
                                        .withEntry(
                                                Optional.of(password.equals(OWN) ? "01" : "02")));
        try (var linked = new DirectoryRig(new IdentitySources(Map.of(), ldap, Optional.empty()))) {
            Identity first = linked.logIn(Credential.password(ADA, OWN));

            var refusal =
                    assertThrows(
                            MailException.class,
                            () -> linked.logIn(Credential.password(ADA, OTHER)));

            assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
            assertEquals(first, linked.logIn(Credential.password(ADA, OWN)));
        }
    }
}
