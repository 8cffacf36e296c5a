package io.culver.accounts.history;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import com.github.benmanes.caffeine.cache.Ticker;
import io.culver.accounts.codec.LoginHistoryCodec;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.PastAlarms;
import io.culver.model.login.PastLogins;
import io.culver.model.time.Clocks;
import io.culver.runtime.Parallel;
import io.culver.runtime.memory.HeapShare;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Records logins in the history of their account. The first login of a client is written at once.
 * Those that follow within a day and are alike are counted in memory, and written together;
 * failures, after an hour. Thread-safe.
 */
public final class LoginHistory {
    private final LoginHistories histories;
    private final AccountDirectory directory;
    private final Executor background;
    private final Clock clock;
    private final RandomGenerator random;
    private final LoginAlarms alarms;
    private final SuspectAddresses suspects;
    private final UnrecordedLogins unrecorded;
    private final WrongPasswords wrongPasswords;
    private final Cache<Kind, Repeated> successes;
    private final Cache<Kind, Repeated> failures;
    private volatile AlarmReceiver receiver = (_, _) -> () -> {};

    private volatile AlarmListener listener = (_, _, _) -> {};

    /** Gets each alarm once it is stored, and returns at once. */
    @FunctionalInterface
    public interface AlarmListener {
        void raised(LoginName user, AccountId account, LoginAlarm alarm);
    }

    /** Must not miss an alarm. It reads them later, by {@link #alarms}. */
    @FunctionalInterface
    public interface AlarmReceiver {
        /**
         * Records durably that alarms may follow the one with this number.
         *
         * @return runs once the history is written, with any outcome
         */
        Runnable beforeAlarm(AccountId account, long last);
    }

    /**
     * Records in this store.
     *
     * @param background writes; may reject tasks
     * @param countries finds the country of a client, to notice logins from a new country
     */
    public LoginHistory(
            AccountStore store,
            Executor background,
            Clock clock,
            RandomGenerator random,
            Countries countries,
            SuspectAddresses suspects,
            MeterRegistry meters) {
        alarms = new LoginAlarms(countries, meters);
        unrecorded = new UnrecordedLogins(clock, meters);
        wrongPasswords = new WrongPasswords(random);
        this.suspects = suspects;
        this.histories = store.logins();
        this.directory = store.directory();
        this.background = background;
        this.clock = clock;
        this.random = random;
        successes = counts(HeapShare.KNOWN_LOGINS, LoginHistoryLimits.LOGINS_COUNTED);
        // Failures have a share of their own, so that guesses displace no known client.
        failures = counts(HeapShare.WRONG_PASSWORDS, LoginHistoryLimits.FAILURES_COUNTED);
    }

    private Cache<Kind, Repeated> countsOf(Kind kind) {
        return kind.account().isPresent() ? successes : failures;
    }

    private Cache<Kind, Repeated> counts(HeapShare share, Duration time) {
        Ticker ticker = () -> Clocks.ticks(clock);
        return Caffeine.newBuilder()
                .maximumSize(share.entries(LoginHistoryLimits.COUNTED_OCTETS))
                .expireAfterWrite(time)
                .ticker(ticker)
                .executor(Runnable::run)
                .removalListener(this::writeRepeated)
                .build();
    }

    /**
     * Logins that are alike.
     *
     * @param account absent if they failed
     * @param isTrusted as {@link LoginRequest#isTrusted}
     */
    private record Kind(
            Optional<AccountId> account,
            LoginName name,
            LoginClient client,
            String credential,
            String failure,
            boolean isTrusted) {}

    /** Counts the logins after the first one. */
    private static final class Repeated {
        private Instant first = Instant.MIN;
        private Instant last = Instant.MIN;
        private long count;
        private long repeats;

        synchronized void add(Instant time, boolean isRepeat) {
            repeats += isRepeat ? 1 : 0;
            first = count == 0 ? time : first;
            last = time;
            count++;
        }

        synchronized PastLogins of(Kind kind) {
            return new PastLogins(
                    kind.client(), kind.credential(), kind.failure(), first, last, count, repeats);
        }
    }

    /** Runs a login and records its result. */
    public Identity record(LoginRequest request, Function<LoginRequest, Identity> login) {
        try {
            Identity identity = login.apply(request);
            add(
                    new Kind(
                            Optional.of(identity.account()),
                            identity.user(),
                            shortened(request.client()),
                            identity.credential(),
                            "",
                            request.isTrusted()),
                    false);
            return identity;
        } catch (MailException refusal) {
            Optional<LoginName> claimed = claimed(request);
            if (refusal.error() == MailError.AUTHENTICATION_FAILED && claimed.isPresent()) {
                add(
                        new Kind(
                                Optional.empty(),
                                claimed.get(),
                                shortened(request.client()),
                                "",
                                String.valueOf(refusal.getMessage()),
                                request.isTrusted()),
                        wrongPasswords.isRepeated(request));
            }
            throw refusal;
        }
    }

    /** Clients write a name beside a token or certificate only if they want to. */
    private static Optional<LoginName> claimed(LoginRequest request) {
        return request.credential().user().or(request::actingFor);
    }

    /** Bounds the name of the program, as clients choose it. */
    private static LoginClient shortened(LoginClient client) {
        String program = client.program();
        return new LoginClient(
                client.address(),
                client.mechanism(),
                client.tls(),
                program.substring(0, Math.min(program.length(), LoginHistoryLimits.PROGRAM_LENGTH)),
                client.isSending());
    }

    private void add(Kind kind, boolean isRepeat) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Cache<Kind, Repeated> recent = countsOf(kind);
        if (recent.getIfPresent(kind) == null) {
            recent.cleanUp(); // a count that has just expired is written, and begins anew
        }
        var fresh = new Repeated();
        Repeated known = recent.get(kind, _ -> fresh);
        if (known == fresh) {
            var first = new Repeated();
            first.add(now, isRepeat);
            writeLater(kind, first.of(kind));
        } else {
            known.add(now, isRepeat);
        }
    }

    private void writeRepeated(
            @Nullable Kind kind, @Nullable Repeated repeated, RemovalCause cause) {
        if (kind != null && repeated != null) {
            PastLogins logins = repeated.of(kind);
            if (logins.count() > 0) {
                writeLater(kind, logins);
                if (cause == RemovalCause.EXPIRED) {
                    countsOf(kind).put(kind, new Repeated()); // so the next login is counted
                }
            }
        }
    }

    /** Writes logins whose time of counting is over. To be called periodically. */
    public void writeCounted() {
        successes.cleanUp();
        failures.cleanUp();
    }

    /** Writes all logins that are only in memory. */
    public void flush() {
        successes.invalidateAll();
        failures.invalidateAll();
        writeCounted();
    }

    private void writeLater(Kind kind, PastLogins logins) {
        try {
            Parallel.detach(
                    "holds the logins of many calls", background, () -> write(kind, logins));
        } catch (RejectedExecutionException _) {
            unrecorded.add(logins, "Too many logins wait to be written");
        }
    }

    private void write(Kind kind, PastLogins logins) {
        try {
            Optional<AccountId> account = kind.account().or(() -> accountOf(kind.name()));
            if (account.isPresent()) {
                write(
                        kind.name(),
                        account.get(),
                        logins,
                        kind.isTrusted() ? SuspectAddresses.NONE : suspects);
            }
        } catch (MailException e) {
            unrecorded.add(logins, String.valueOf(e.getMessage()));
        }
    }

    private Optional<AccountId> accountOf(LoginName name) {
        return directory.findQuickly(name).map(DirectoryEntry::account);
    }

    private void write(
            LoginName user, AccountId account, PastLogins logins, SuspectAddresses addresses) {
        for (int i = 0; i < AccountLimits.LOST_RACES; i++) {
            Optional<StoredLogins> stored =
                    i == 0 ? histories.findQuickly(account) : histories.find(account);
            if (stored.isEmpty() && !accountOf(user).equals(Optional.of(account))) {
                return; // the account was deleted with its history, while its logins were counted
            }
            List<PastLogins> before = decode(stored, account);
            Instant now = Clocks.steady(clock).nowFor(LoginHistoryLimits.LOGINS_KEPT);
            List<PastLogins> after = RecentLogins.add(before, logins, now);
            PastAlarms past = alarms(stored, account);
            List<LoginAlarms.Raised> raised = alarms.judge(before, past.last(), logins, addresses);
            var next =
                    new StoredLogins(
                            new UUID(random.nextLong(), random.nextLong()),
                            last(after),
                            LoginHistoryCodec.encode(
                                    after, LoginAlarms.add(past, raised, now), account));
            Runnable written =
                    raised.isEmpty() ? () -> {} : receiver.beforeAlarm(account, past.last());
            try {
                if (histories.swap(account, stored.map(StoredLogins::version), next)) {
                    raised.forEach(it -> alarms.report(user, account, it));
                    raised.forEach(it -> listener.raised(user, account, it.alarm()));
                    return;
                }
            } finally {
                written.run();
            }
        }
        unrecorded.add(logins, "Other logins kept changing the history");
    }

    public void afterAlarm(AlarmListener other) {
        listener = other;
    }

    /** Sets what is notified of alarms from now on. */
    public void onAlarm(AlarmReceiver other) {
        receiver = other;
    }

    /** The alarms that logins to an account have raised. */
    public PastAlarms alarms(AccountId account) {
        return alarms(histories.find(account), account);
    }

    private static PastAlarms alarms(Optional<StoredLogins> stored, AccountId account) {
        return stored.map(it -> LoginHistoryCodec.alarms(it.logins(), account))
                .orElse(PastAlarms.NONE);
    }

    private static Optional<Instant> last(List<PastLogins> logins) {
        return logins.stream().filter(PastLogins::isSuccess).map(PastLogins::last).findFirst();
    }

    /** The logins of an account, the latest first. */
    public List<PastLogins> list(AccountId account) {
        return decode(histories.find(account), account);
    }

    private static List<PastLogins> decode(Optional<StoredLogins> stored, AccountId account) {
        return stored.map(it -> LoginHistoryCodec.decode(it.logins(), account)).orElse(List.of());
    }
}
