package io.culver.accounts.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.StoredLogins;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.PastAlarms;
import io.culver.model.login.PastLogins;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class LoginHistoryTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));
    private static final LoginClient PHONE = client(1, "Phone");
    private static final LoginClient LAPTOP = client(2, "Laptop");

    private final ManualClock clock = new ManualClock();
    private final Instant start = clock.instant();
    private final AccountStore store = MemoryAccountStore.open();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<Runnable> writes = new ArrayList<>();
    private final LoginHistory history =
            new LoginHistory(
                    store,
                    writes::add,
                    clock,
                    new Random(1),
                    LoginHistoryTest::country,
                    SuspectAddresses.NONE,
                    meters);

    /** Some addresses have no country. */
    private static Optional<String> country(InetAddress address) {
        return switch (address.getAddress()[0]) {
            case (byte) 192 -> Optional.of("DE");
            case (byte) 198 -> Optional.of("FR");
            default -> Optional.empty();
        };
    }

    private static LoginClient client(int host, String program) {
        return new LoginClient(
                InetAddress.ofLiteral("192.0.2." + host), "PLAIN", "TLSv1.3", program);
    }

    @BeforeEach
    void addAccount() {
        store.directory().add(new DirectoryEntry(ADA, ACCOUNT, new PasswordHash("$x$")));
    }

    private static LoginRequest request(LoginName user, LoginClient client) {
        var password = Credential.password(user, Secret.of("secret"));
        return new LoginRequest(password, Optional.empty(), client);
    }

    private void logIn(LoginClient client) {
        var identity = new Identity(ACCOUNT, ADA, Identity.PASSWORD);
        assertEquals(identity, history.record(request(ADA, client), _ -> identity));
    }

    private void fail(LoginName user, LoginClient client, MailError error) {
        assertThrows(
                MailException.class,
                () ->
                        history.record(
                                request(user, client),
                                _ -> {
                                    throw new MailException(error, "Wrong password");
                                }));
    }

    private void write() {
        writes.forEach(Runnable::run);
        writes.clear();
    }

    private static PastLogins logins(LoginClient client, Instant first, Instant last, int count) {
        return new PastLogins(client, Identity.PASSWORD, "", first, last, count, 0);
    }

    @Test
    void recordsEachClientAndFailure() {
        logIn(PHONE);
        clock.advance(Duration.ofMinutes(1));
        fail(ADA, LAPTOP, MailError.AUTHENTICATION_FAILED);
        write();

        Instant now = clock.instant();
        assertEquals(
                List.of(
                        new PastLogins(LAPTOP, "", "Wrong password", now, now, 1, 0),
                        logins(PHONE, start, start, 1)),
                history.list(ACCOUNT));
        assertEquals(Map.of(ACCOUNT, start), store.logins().lastOf(List.of(ACCOUNT)));
    }

    @Test
    void recordsNeitherUnknownUsersNorOutages() {
        fail(new LoginName("bob"), PHONE, MailError.AUTHENTICATION_FAILED);
        fail(ADA, PHONE, MailError.UNAVAILABLE);
        write();
        assertEquals(List.of(), history.list(ACCOUNT));
    }

    @Test
    void writesRepeatedLoginsTogether() {
        for (int i = 0; i < 50; i++) {
            logIn(PHONE);
            clock.advance(Duration.ofMinutes(1));
        }
        assertEquals(1, writes.size());
        write();
        assertEquals(List.of(logins(PHONE, start, start, 1)), history.list(ACCOUNT));

        clock.advance(LoginHistoryLimits.LOGINS_COUNTED);
        history.writeCounted();
        assertEquals(1, writes.size());
        write();
        Instant last = start.plus(Duration.ofMinutes(49));
        assertEquals(List.of(logins(PHONE, start, last, 50)), history.list(ACCOUNT));

        logIn(PHONE);
        assertEquals(0, writes.size());
        clock.advance(LoginHistoryLimits.LOGINS_COUNTED);
        history.writeCounted();
        assertEquals(1, writes.size());
    }

    @Test
    void writesThePollsOfAPhoneOnceADay() {
        for (int poll = 0; poll <= 3 * 96; poll++) {
            logIn(PHONE);
            clock.advance(Duration.ofMinutes(15));
        }

        assertEquals(1 + 3, writes.size());
        write();
        assertEquals(
                List.of(96L, 96L, 96L),
                history.list(ACCOUNT).stream().map(PastLogins::count).toList());
    }

    @Test
    void writesRepeatedFailuresAfterAnHour() {
        for (int i = 0; i < 3; i++) {
            fail(ADA, PHONE, MailError.AUTHENTICATION_FAILED);
        }
        clock.advance(Duration.ofHours(1));
        history.writeCounted();
        write();

        assertEquals(3, history.list(ACCOUNT).getFirst().count());
    }

    @Test
    void countedLoginsDoNotBringAnErasedHistoryBack() {
        logIn(PHONE);
        logIn(PHONE);
        write();
        store.directory().delete(ADA, start);
        store.logins().delete(ACCOUNT);

        history.flush();
        write();

        assertEquals(Optional.empty(), store.logins().find(ACCOUNT));
    }

    private LoginHistory historyOn(LoginHistories logins, Executor background) {
        var other =
                new AccountStore(
                        store.directory(),
                        store.credentials(),
                        logins,
                        store.grants(),
                        store.sharing(),
                        store.registry());
        return new LoginHistory(
                other,
                background,
                clock,
                new Random(1),
                Countries.NONE,
                SuspectAddresses.NONE,
                meters);
    }

    /** Three logins, in two writes. */
    private static void logInThrice(LoginHistory history) {
        var identity = new Identity(ACCOUNT, ADA, Identity.PASSWORD);
        for (int i = 0; i < 3; i++) {
            assertEquals(identity, history.record(request(ADA, PHONE), _ -> identity));
        }
        history.flush();
    }

    private double unrecorded() {
        return meters.get("culver_unrecorded_logins_total").counter().count();
    }

    @Test
    void countsLoginsThatTheQueueRejectsAndWarnsOnceAMinute() {
        Thread own = Thread.currentThread(); // other tests log meanwhile
        var warnings =
                new ListAppender<ILoggingEvent>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        if (Thread.currentThread().equals(own)) {
                            super.append(event);
                        }
                    }
                };
        var logger = (Logger) LoggerFactory.getLogger(UnrecordedLogins.class);
        warnings.start();
        logger.addAppender(warnings);
        try {
            LoginHistory full =
                    historyOn(
                            store.logins(),
                            _ -> {
                                throw new RejectedExecutionException();
                            });
            logInThrice(full);
            clock.advance(Duration.ofSeconds(59));
            logInThrice(full);
            assertEquals(1, warnings.list.size());
            clock.advance(Duration.ofSeconds(1));
            logInThrice(full);
            assertEquals(2, warnings.list.size());
            assertEquals(9, unrecorded());
        } finally {
            logger.detachAppender(warnings);
        }
    }

    /** A store in which something happens between each read and its write. */
    private record Disturbed(LoginHistories stored, Runnable beforeWrite)
            implements LoginHistories {
        @Override
        public Optional<StoredLogins> find(AccountId account) {
            return stored.find(account);
        }

        @Override
        public Optional<StoredLogins> findQuickly(AccountId account) {
            return find(account);
        }

        @Override
        public boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next) {
            beforeWrite.run();
            return stored.swap(account, expected, next);
        }

        @Override
        public void delete(AccountId account) {
            stored.delete(account);
        }

        @Override
        public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
            return LoginHistories.lastOfEach(this, accounts);
        }
    }

    @Test
    void countsLoginsThatLoseAllRacesOrMeetAnOutage() {
        LoginHistory otherNode = historyOn(store.logins(), Runnable::run);
        logInThrice(
                historyOn(
                        new Disturbed(store.logins(), () -> logInThrice(otherNode)),
                        Runnable::run));
        assertEquals(3, unrecorded());

        Runnable outage =
                () -> {
                    throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
                };
        logInThrice(historyOn(new Disturbed(store.logins(), outage), Runnable::run));
        assertEquals(6, unrecorded());
    }

    @Test
    void losesNothingWhenTheNodeStops() {
        logIn(PHONE);
        logIn(PHONE);
        history.flush();
        write();
        assertEquals(List.of(logins(PHONE, start, start, 2)), history.list(ACCOUNT));
    }

    @Test
    void keepsAnEntryADayForNinetyDays() {
        for (int day = 0; day < 100; day++) {
            logIn(PHONE);
            write();
            clock.advance(Duration.ofDays(1));
        }
        List<PastLogins> logins = history.list(ACCOUNT);
        assertEquals(91, logins.size());
        assertEquals(clock.instant().minus(Duration.ofDays(1)), logins.getFirst().last());
        assertEquals(clock.instant().minus(Duration.ofDays(91)), logins.getLast().last());
    }

    /** The longest entries that clients can cause still fit. */
    @Test
    void hasABoundForGuessesAndOneForLogins() {
        for (int i = 0; i < 200; i++) {
            var address = InetAddress.ofLiteral("2001:db8::" + Integer.toHexString(i));
            String program = "\u20ac".repeat(1_000);
            var client = new LoginClient(address, "SCRAM-SHA-256-PLUS", "TLSv1.3", program);
            logIn(client);
            fail(ADA, client, MailError.AUTHENTICATION_FAILED);
            write();
        }
        List<PastLogins> logins = history.list(ACCOUNT);
        assertEquals(
                LoginHistoryLimits.PAST_LOGINS + LoginHistoryLimits.PAST_FAILURES, logins.size());
        assertEquals(
                LoginHistoryLimits.PAST_LOGINS,
                logins.stream().filter(PastLogins::isSuccess).count());
    }

    @Test
    void aStrangersLoginAfterManyGuessesIsAnAlarm() {
        logIn(PHONE);
        for (int i = 0; i < LoginHistoryLimits.ALARMING_GUESSES; i++) {
            fail(ADA, PHONE, MailError.AUTHENTICATION_FAILED);
            fail(ADA, stranger(i), MailError.AUTHENTICATION_FAILED);
        }
        history.flush();
        write();

        logIn(LAPTOP); // in the network of the phone
        write();
        assertEquals(0, alarms("login-after-guesses"));

        logIn(stranger(99));
        write();
        assertEquals(1, alarms("login-after-guesses"));
    }

    /** A phone with an old password fails again and again, until its user corrects it. */
    @Test
    void aCorrectedPasswordIsNoAlarm() {
        logIn(PHONE);
        for (int i = 0; i < 100; i++) {
            fail(ADA, PHONE, MailError.AUTHENTICATION_FAILED);
        }
        history.flush();
        write();
        logIn(LAPTOP);
        logIn(stranger(1));
        write();
        assertEquals(0, alarms("login-after-guesses"));
    }

    @Test
    void aNewCountryIsAnAlarm() {
        var unknown = new LoginClient(InetAddress.ofLiteral("203.0.113.1"), "PLAIN", "", "");
        logIn(unknown);
        write();
        logIn(PHONE);
        write();
        assertEquals(0, alarms("new-country"));

        logIn(stranger(1));
        write();
        logIn(stranger(2));
        write();
        assertEquals(1, alarms("new-country"));
    }

    @Test
    void numbersItsAlarmsAndKeepsTheLatest() {
        for (int i = 0; i < LoginHistoryLimits.ALARMING_GUESSES; i++) {
            fail(ADA, stranger(255), MailError.AUTHENTICATION_FAILED);
        }
        history.flush();
        write();
        for (int i = 0; i <= LoginHistoryLimits.PAST_ALARMS; i++) {
            logIn(stranger(i));
            write();
        }

        List<LoginAlarm> kept = history.alarms(ACCOUNT).kept();
        assertEquals(LoginHistoryLimits.PAST_ALARMS, kept.size());
        assertEquals(
                new LoginAlarm(
                        2,
                        start,
                        LoginAlarm.Kind.LOGIN_AFTER_GUESSES,
                        stranger(1).address(),
                        Optional.of("FR"),
                        20,
                        Optional.empty()),
                kept.getFirst());

        clock.advance(LoginHistoryLimits.LOGINS_KEPT.plusDays(1));
        logIn(stranger(100));
        write();
        assertEquals(
                new PastAlarms(List.of(), LoginHistoryLimits.PAST_ALARMS + 1),
                history.alarms(ACCOUNT));
    }

    private static LoginClient stranger(int network) {
        var address = InetAddress.ofLiteral("198.51." + network + ".1");
        return new LoginClient(address, "PLAIN", "TLSv1.3", "");
    }

    private double alarms(String name) {
        var counter = meters.find("culver_alarms_total").tag("alarm", name).counter();
        return counter == null ? 0 : counter.count();
    }

    @Test
    void aProgramWithManyAddressesPushesNoStrangerOut() {
        logIn(stranger(1));
        for (int host = 1; host <= 150; host++) {
            clock.advance(Duration.ofSeconds(1));
            logIn(client(host, ""));
        }
        write();
        assertEquals(stranger(1), history.list(ACCOUNT).getLast().client());
        assertEquals(151, history.list(ACCOUNT).stream().mapToLong(PastLogins::count).sum());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "22, 1"})
    void onlyDifferentPasswordsAreGuesses(int passwords, int raised) {
        Function<LoginRequest, Identity> wrong =
                _ -> {
                    throw new MailException(MailError.AUTHENTICATION_FAILED, "Wrong password");
                };
        for (int host = 1; host <= 22; host++) {
            LoginClient client = client(host, "Outlook");
            var attempt =
                    LoginAttempt.of(
                            "ada",
                            client.address(),
                            Secret.of("old" + host % passwords),
                            ThrottleLimits.STANDARD);
            assertThrows(
                    MailException.class,
                    () -> history.record(request(ADA, client).throttledAs(attempt), wrong));
        }
        logIn(PHONE);
        write();
        assertEquals(raised, alarms("login-after-guesses"));
    }
}
