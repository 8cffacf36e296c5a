package io.culver.accounts.history;

import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.login.PastLogins;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares each new login with the history of its account, and reports what looks like misuse. */
final class LoginAlarms {
    private static final Duration DAY = Duration.ofDays(1);

    private final Countries countries;
    private final MeterRegistry meters;

    LoginAlarms(Countries countries, MeterRegistry meters) {
        this.countries = countries;
        this.meters = meters;
    }

    /**
     * Judges a successful login.
     *
     * @param before the account's history without it
     */
    void judge(LoginName user, AccountId account, List<PastLogins> before, PastLogins login) {
        Set<Network> known =
                before.stream()
                        .filter(PastLogins::isSuccess)
                        .map(LoginAlarms::network)
                        .collect(Collectors.toSet());
        if (known.contains(network(login))) {
            return;
        }
        Instant yesterday = login.first().minus(DAY);
        long guesses =
                before.stream()
                        .filter(it -> !it.isSuccess() && it.last().isAfter(yesterday))
                        .filter(it -> !known.contains(network(it)))
                        .mapToLong(PastLogins::count)
                        .sum();
        if (guesses >= LoginHistoryLimits.ALARMING_GUESSES) {
            raise("login-after-guesses", user, account, login, guesses + " failed attempts");
        }
        Set<String> usual =
                before.stream()
                        .filter(PastLogins::isSuccess)
                        .flatMap(it -> countries.of(it.client().address()).stream())
                        .collect(Collectors.toCollection(TreeSet::new));
        Optional<String> country = countries.of(login.client().address());
        if (country.isPresent() && !usual.isEmpty() && !usual.contains(country.get())) {
            String reason = country.get() + " instead of " + String.join(", ", usual);
            raise("new-country", user, account, login, reason);
        }
    }

    private static Network network(PastLogins logins) {
        return Network.around(logins.client().address());
    }

    private void raise(
            String alarm, LoginName user, AccountId account, PastLogins login, String reason) {
        meters.counter("culver_alarms_total", "alarm", alarm).increment();
        new AuditLine(null)
                .with("source.ip", login.client().address().getHostAddress())
                .alarm(alarm)
                .reason(reason)
                .with("user.name", user.value())
                .with(LogFacts.ACCOUNT, account.toString())
                .log("Alarm");
    }
}
