package io.culver.accounts.history;

import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.accounts.throttle.MisuseAlarms;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAlarm;
import io.culver.model.login.PastAlarms;
import io.culver.model.login.PastLogins;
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
    private final MisuseAlarms alarms;

    LoginAlarms(Countries countries, MeterRegistry meters) {
        this.countries = countries;
        this.alarms = new MisuseAlarms(meters);
    }

    /** An alarm, and its reason for the log. */
    record Raised(LoginAlarm alarm, String reason) {}

    /**
     * Judges a login. Those of master users are not the user's: they raise no alarm, and make no
     * network or country known.
     *
     * @param before the account's history without it
     * @param last the number of the account's latest alarm
     * @param suspects is asked only about a network that is new for the account
     */
    List<Raised> judge(
            List<PastLogins> before, long last, PastLogins login, SuspectAddresses suspects) {
        List<PastLogins> own = before.stream().filter(LoginAlarms::isUsersOwn).toList();
        Set<Network> known = own.stream().map(LoginAlarms::network).collect(Collectors.toSet());
        if (!isUsersOwn(login) || known.contains(network(login))) {
            return List.of();
        }
        InetAddress address = login.client().address();
        Optional<Integer> failedUsers = suspects.failedUsers(address);
        long guesses = Math.max(guesses(before, known, login.first()), failedUsers.orElse(0));
        Map<LoginAlarm.Kind, String> reasons = new EnumMap<>(LoginAlarm.Kind.class);
        if (failedUsers.isPresent()) {
            String reason = "the address has failed for " + failedUsers.get() + " users or more";
            reasons.put(LoginAlarm.Kind.LOGIN_AFTER_GUESSES, reason);
        } else if (guesses >= LoginHistoryLimits.ALARMING_GUESSES) {
            reasons.put(LoginAlarm.Kind.LOGIN_AFTER_GUESSES, guesses + " failed attempts");
        }
        Set<String> usual =
                own.stream()
                        .flatMap(it -> countries.of(it.client().address()).stream())
                        .collect(Collectors.toCollection(TreeSet::new));
        Optional<String> country = countries.of(address);
        if (country.isPresent() && !usual.isEmpty() && !usual.contains(country.get())) {
            String reason = country.get() + " instead of " + String.join(", ", usual);
            reasons.put(LoginAlarm.Kind.NEW_COUNTRY, reason);
        }
        List<Raised> raised = new ArrayList<>();
        reasons.forEach((kind, reason) -> {
            long number = last + raised.size() + 1;
            var alarm =
                    new LoginAlarm(
                            number, login.first(), kind, address, country, guesses, failedUsers);
            raised.add(new Raised(alarm, reason));
        });
        return List.copyOf(raised);
    }

    private static boolean isUsersOwn(PastLogins logins) {
        return logins.isSuccess() && Identity.actingAccountIn(logins.credential()).isEmpty();
    }

    /** The different wrong passwords from unknown networks, in the day before a time. */
    private static long guesses(List<PastLogins> before, Set<Network> known, Instant time) {
        return before.stream()
                .filter(it -> !it.isSuccess() && it.last().isAfter(time.minus(DAY)))
                .filter(it -> !known.contains(network(it)))
                .mapToLong(it -> it.count() - it.repeats())
                .sum();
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
        alarms.raise(
                        alarm,
                        raised.alarm().address().getHostAddress(),
                        user.value(),
                        raised.reason())
                .with(LogFacts.ACCOUNT, account.toString())
                .log("Alarm");
    }
}
