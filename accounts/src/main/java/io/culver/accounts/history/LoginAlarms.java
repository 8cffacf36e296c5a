package io.culver.accounts.history;

import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.PastAlarms;
import io.culver.model.login.PastLogins;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares each new login with the history of its account, and reports what looks like misuse. */
final class LoginAlarms {
    private static final Duration DAY = Duration.ofDays(1);

    private final Countries countries;
    private final MeterRegistry meters;

    LoginAlarms(Countries countries, MeterRegistry meters) {
        this.countries = countries;
        this.meters = meters;
    }

    /** An alarm, and its reason for the log. */
    record Raised(LoginAlarm alarm, String reason) {}

    /**
     * Judges a successful login.
     *
     * @param before the account's history without it
     * @param last the number of the account's latest alarm
     */
    List<Raised> judge(List<PastLogins> before, long last, PastLogins login) {
        Set<Network> known =
                before.stream()
                        .filter(PastLogins::isSuccess)
                        .map(LoginAlarms::network)
                        .collect(Collectors.toSet());
        if (known.contains(network(login))) {
            return List.of();
        }
        Instant yesterday = login.first().minus(DAY);
        long guesses =
                before.stream()
                        .filter(it -> !it.isSuccess() && it.last().isAfter(yesterday))
                        .filter(it -> !known.contains(network(it)))
                        .mapToLong(it -> it.count() - it.repeats())
                        .sum();
        Map<LoginAlarm.Kind, String> reasons = new EnumMap<>(LoginAlarm.Kind.class);
        if (guesses >= LoginHistoryLimits.ALARMING_GUESSES) {
            reasons.put(LoginAlarm.Kind.LOGIN_AFTER_GUESSES, guesses + " failed attempts");
        }
        Set<String> usual =
                before.stream()
                        .filter(PastLogins::isSuccess)
                        .flatMap(it -> countries.of(it.client().address()).stream())
                        .collect(Collectors.toCollection(TreeSet::new));
        Optional<String> country = countries.of(login.client().address());
        if (country.isPresent() && !usual.isEmpty() && !usual.contains(country.get())) {
            String reason = country.get() + " instead of " + String.join(", ", usual);
            reasons.put(LoginAlarm.Kind.NEW_COUNTRY, reason);
        }
        List<Raised> raised = new ArrayList<>();
        InetAddress address = login.client().address();
        reasons.forEach((kind, reason) -> {
            var alarm =
                    new LoginAlarm(
                            last + raised.size() + 1,
                            login.first(),
                            kind,
                            address,
                            country,
                            guesses);
            raised.add(new Raised(alarm, reason));
        });
        return List.copyOf(raised);
    }

    /** The alarms of an account with new ones, and without those beyond the bounds. */
    static PastAlarms add(PastAlarms before, List<Raised> raised, Instant now) {
        Instant oldest = now.minus(LoginHistoryLimits.LOGINS_KEPT);
        List<LoginAlarm> all =
                Stream.concat(before.kept().stream(), raised.stream().map(Raised::alarm))
                        .dropWhile(it -> it.time().isBefore(oldest))
                        .toList();
        return new PastAlarms(
                all.subList(Math.max(0, all.size() - LoginHistoryLimits.PAST_ALARMS), all.size()),
                before.last() + raised.size());
    }

    private static Network network(PastLogins logins) {
        return Network.around(logins.client().address());
    }

    /** Logs and counts an alarm. */
    void report(LoginName user, AccountId account, Raised raised) {
        String alarm = raised.alarm().kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        meters.counter("culver_alarms_total", "alarm", alarm).increment();
        new AuditLine(null)
                .with("source.ip", raised.alarm().address().getHostAddress())
                .alarm(alarm)
                .reason(raised.reason())
                .with("user.name", user.value())
                .with(LogFacts.ACCOUNT, account.toString())
                .log("Alarm");
    }
}
