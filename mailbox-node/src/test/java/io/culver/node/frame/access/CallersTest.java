package io.culver.node.frame.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.session.PresentCredentials;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.SessionEnd;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class CallersTest {
    private static final LoginName PANEL = new LoginName("panel");
    private static final DirectoryEntry ADA =
            new DirectoryEntry(
                    new LoginName("ada"), new AccountId(new UUID(0, 1)), PasswordHash.NONE);

    private final AccountStore store = MemoryAccountStore.open();
    private final ManualClock clock = new ManualClock();
    private final RandomGenerator random = new SplittableRandom(1);
    private final Standings standings =
            new Standings(
                    store.directory(), new Leavers(IdentitySources.NONE, store, clock), _ -> false);
    private final LoginsByAccountId names =
            new LoginsByAccountId(store.registry(), store.directory(), new NameForms(""), clock);
    private final Administrators administrators =
            new Administrators(
                    store.registry(),
                    new AdministratorAccounts(store.directory(), names, standings),
                    clock,
                    random);
    private final ConsoleLogins logins =
            new ConsoleLogins(
                    store.registry(),
                    store.grants(),
                    new PresentCredentials(
                            store.directory(),
                            new CredentialRepository(store.credentials()),
                            names,
                            standings),
                    clock,
                    random);
    private final Callers callers =
            new Callers(
                    administrators,
                    logins,
                    new LoginDemands(store.registry(), clock),
                    store.directory(),
                    new NameForms(""),
                    standings,
                    false);

    @Test
    void refusesATokenOfYesterday() {
        Instant end = clock.instant().plus(Duration.ofDays(1));
        Secret token = add(PANEL, Optional.of(end), Optional.empty());
        assertTrue(caller(token).rights().contains(Right.SYSTEM));

        clock.advance(Duration.ofDays(1));

        assertEquals("the token expired at " + end, refusal(token));
    }

    @Test
    void refusesTokensThatWereReplacedOrChanged() {
        Secret first = add(PANEL, Optional.empty(), Optional.empty());
        String key = caller(first).key();
        Secret second = administrators.renew(PANEL, Optional.empty(), Chain.OPERATOR);
        String text = TextForms.format(second);
        assertEquals(key, caller(second).key());

        for (Secret wrong :
                List.of(
                        first,
                        Secret.of(""),
                        Secret.of(text + "A"),
                        Secret.of(text.replace(".cGFuZWw.", ".A.")),
                        Secret.of(text.replace(".cGFuZWw.", ".AA.")))) {
            assertEquals("the token is wrong, or has been revoked", refusal(wrong));
        }
        assertTrue(refusal(Secret.of(text.replace("culver_a", "culver_c"))).contains("ended"));

        administrators.remove(administrators.find(PANEL).orElseThrow());
        add(PANEL, Optional.empty(), Optional.empty());
        assertEquals(Optional.empty(), callers.byKey(key));
    }

    @Test
    void endsALoginThatIsIdleOrOld() {
        Secret idle = logIn();
        Secret busy = logIn();
        for (Duration age = Duration.ZERO;
                age.compareTo(AccessLimits.LOGIN_AGE) < 0;
                age = age.plus(AccessLimits.IDLE)) {
            clock.advance(AccessLimits.IDLE);
            assertTrue(caller(busy).owns(ADA.account()));
            if (age.isPositive()) {
                assertTrue(refusal(idle).contains("ended"));
            }
        }
        clock.advance(Duration.ofSeconds(1));
        assertTrue(refusal(busy).contains("ended"));
    }

    @Test
    void aClockThatWasAheadNeitherLocksOutNorProlongsALogin() {
        Duration year = Duration.ofDays(365);
        Secret earlier = logIn();
        clock.advance(year);
        endSessions();
        clock.advance(Duration.ofMinutes(1).minus(year));

        Secret later = logIn();

        assertTrue(refusal(earlier).contains("ended"));
        assertTrue(caller(later).owns(ADA.account()));
        endSessions();
        assertTrue(refusal(later).contains("ended"));

        clock.advance(year.multipliedBy(2));
        Secret ahead = logIn();
        clock.advance(year.multipliedBy(-2));
        assertTrue(refusal(ahead).contains("ended"));
    }

    private void endSessions() {
        store.grants().add(new SessionEnd(ADA.account(), SessionEnd.ALL, clock.instant()));
    }

    @Test
    void keepsTheLatestLoginsOfAnAccount() {
        List<Secret> tokens = new ArrayList<>();
        for (int i = 0; i <= AccessLimits.LOGINS; i++) {
            tokens.add(logIn());
            clock.advance(Duration.ofSeconds(1));
        }
        assertTrue(refusal(tokens.removeFirst()).contains("ended"));
        tokens.forEach(it -> assertTrue(caller(it).owns(ADA.account())));
    }

    @Test
    void givesRightsToTheAccountAndNotToItsName() {
        add(ADA.login(), Optional.empty(), Optional.of(ADA.account()));
        assertTrue(caller(logIn()).isAdministrator());

        assertFalse(callers.of(ADA.login(), new AccountId(new UUID(0, 2))).isAdministrator());
    }

    @CanIgnoreReturnValue
    private Secret add(LoginName name, Optional<Instant> end, Optional<AccountId> account) {
        return administrators.add(
                AddAdministrator.of(name, List.of(), false, false, end), account, Chain.OPERATOR);
    }

    private Secret logIn() {
        var _ = store.directory().add(ADA);
        return logins.begin(
                ADA.account().toString(),
                callers.of(ADA.login(), ADA.account()),
                "password",
                clock.instant());
    }

    private Caller caller(Secret token) {
        return callers.byToken(TextForms.format(token));
    }

    private String refusal(Secret token) {
        var refusal = assertThrows(MailException.class, () -> caller(token));
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        return String.valueOf(refusal.getMessage());
    }
}
