package io.culver.accounts.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.accounts.throttle.Throttle;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An address tries the passwords of many users, and one of them is right. */
class StuffingTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));
    private static final Identity OWN = new Identity(ACCOUNT, ADA, Identity.PASSWORD);
    private static final InetAddress HOME = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress THERE = InetAddress.ofLiteral("198.51.100.1");
    private static final ThrottleLimits LIMITS = ThrottleLimits.STANDARD;

    private final ManualClock clock = new ManualClock();
    private final AccountStore store = MemoryAccountStore.open();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Throttle throttle =
            new Throttle(ThrottlePeers.NONE, clock, new Random(1), meters);
    private final LoginHistory history =
            new LoginHistory(
                    store,
                    Runnable::run,
                    clock,
                    new Random(1),
                    it -> Optional.of(it.equals(HOME) ? "DE" : "FR"),
                    throttle::failedUsers,
                    meters);
    private int passwords;

    @BeforeEach
    void addAccount() {
        store.directory().add(new DirectoryEntry(ADA, ACCOUNT, new PasswordHash("$x$")));
    }

    private void failFor(int users, ThrottleLimits limits) {
        for (int i = 0; i < users; i++) {
            var attempt =
                    LoginAttempt.of("user" + i, THERE, Secret.of("leaked " + passwords++), limits);
            throttle.end(attempt, LoginAttempt.Outcome.WRONG);
        }
    }

    private static LoginRequest request(Credential credential, InetAddress address) {
        return new LoginRequest(
                credential, Optional.empty(), new LoginClient(address, "PLAIN", "", ""));
    }

    private void logIn(Identity who, InetAddress address, ThrottleLimits limits) {
        Secret password = Secret.of("right");
        var request =
                request(Credential.password(ADA, password), address)
                        .throttledAs(LoginAttempt.of("ada", address, password, limits));
        assertEquals(who, history.record(request, _ -> who));
    }

    private List<LoginAlarm> alarms() {
        return history.alarms(ACCOUNT).kept();
    }

    private double reports() {
        return meters.counter("culver_alarms_total", "alarm", "many-accounts").count();
    }

    @Test
    void raisesAnAlarmOnTheAccount() {
        failFor(25, LIMITS);
        logIn(OWN, THERE, LIMITS);
        assertEquals(
                List.of(
                        new LoginAlarm(
                                1,
                                clock.instant(),
                                LoginAlarm.Kind.LOGIN_AFTER_GUESSES,
                                THERE,
                                Optional.of("FR"),
                                20,
                                Optional.of(20))),
                alarms());
    }

    @Test
    void alsoIfTheLoginIsByAToken() {
        failFor(20, LIMITS);
        assertEquals(
                OWN, history.record(request(Credential.token(Secret.of("t")), THERE), _ -> OWN));
        assertEquals(1, alarms().size());
    }

    @Test
    void butNotInANetworkThatIsKnownForTheUser() {
        logIn(OWN, InetAddress.ofLiteral("198.51.100.2"), LIMITS);
        failFor(20, LIMITS);
        logIn(OWN, THERE, LIMITS);
        assertEquals(List.of(), alarms());
    }

    @Test
    void norInATrustedOne() {
        failFor(20, LIMITS);
        logIn(OWN, THERE, LIMITS.trusted());
        assertEquals(List.of(), alarms());
    }

    @Test
    void aMasterUserRaisesNoneAndMakesNoPlaceKnown() {
        var master =
                new Identity(
                        new AccountId(new UUID(0, 2)), new LoginName("master"), Identity.PASSWORD);
        logIn(OWN, HOME, LIMITS);
        failFor(20, LIMITS);
        logIn(master.actingFor(OWN), THERE, LIMITS);
        assertEquals(List.of(), alarms());

        logIn(OWN, THERE, LIMITS);
        assertEquals(
                List.of(LoginAlarm.Kind.values()),
                alarms().stream().map(LoginAlarm::kind).toList());
    }

    @Test
    void theAddressIsReportedOnceADayAndStaysSuspectForADay() {
        failFor(19, LIMITS);
        failFor(19, LIMITS);
        assertEquals(Optional.empty(), throttle.failedUsers(THERE));
        failFor(200, LIMITS);
        clock.advance(Duration.ofHours(23));
        failFor(20, LIMITS);
        assertEquals(1, reports());
        assertEquals(Optional.empty(), throttle.failedUsers(HOME));

        clock.advance(Duration.ofHours(2));
        failFor(1, LIMITS);
        assertEquals(Optional.of(20), throttle.failedUsers(THERE));
        clock.advance(Duration.ofHours(22));
        assertEquals(Optional.empty(), throttle.failedUsers(THERE));
        failFor(20, LIMITS);
        assertEquals(2, reports());
    }

    @Test
    void anAddressOfManyUsersMayFailForMore() {
        failFor(64, LIMITS.withUsers(45));
        assertEquals(0, reports());
        failFor(65, LIMITS.withUsers(45));
        assertEquals(1, reports());
    }

    @Test
    void butNotForAnyNumber() {
        failFor(1100, LIMITS.withUsers(1_000_000));
        assertEquals(Optional.of(1044), throttle.failedUsers(THERE));
    }

    @Test
    void theUsersOfASuspendedDomainAreNoFailures() {
        for (int i = 0; i < 20; i++) {
            var attempt = LoginAttempt.of("user" + i, THERE, Secret.of("right"), LIMITS);
            assertThrows(
                    MailException.class,
                    () ->
                            attempt.check(
                                    () -> {
                                        throw Cause.SUSPENDED_DOMAIN.refusal();
                                    },
                                    it -> throttle.end(attempt, it)));
        }
        assertEquals(0, reports());
    }
}
