package io.culver.accounts.throttle;

import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.memory.HeapShare;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The wrong passwords for each user from each trusted address. Behind webmail, the user and a
 * guesser have the same address, so a right login forgives nothing: only time does. Thread-safe.
 */
final class TrustedGuesses {
    /** Wrong passwords that delay nothing. Webmail logs in for each page, and each would wait. */
    private static final int FREE = 5;

    /** With this many, attempts are rejected: delays alone do not stop a guesser who waits. */
    private static final int MOST = 10;

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration DAY = Duration.ofDays(1);

    private static final int PLACE_OCTETS = 1024;

    private static final String ADVICE =
            "wrong passwords from a trusted network delay this user there; if it is webmail, list it in culver.imap.client-address-from, and let it name its clients";

    private final Clock clock;
    private final LongSupplier nanos;
    private final Secret key;
    private final MisuseAlarms alarms;
    private final RecentMap<Place, Guesses> places;

    private record Place(String user, String address) {
        static Place of(LoginAttempt attempt) {
            return new Place(attempt.user(), attempt.address());
        }
    }

    private final class Guesses {
        private final TriedPasswords tried = new TriedPasswords();
        private ThrottleLimits limits = ThrottleLimits.STANDARD;
        private final TokenBucket allowed = new TokenBucket(limits.perUser(), MINUTE, MOST, nanos);
        private OptionalLong reportedAt = OptionalLong.empty();

        /** The wrong passwords that are not wholly forgotten. */
        int level() {
            return (int) Math.ceil(MOST - allowed.available());
        }

        /** The same for each password, or it would reveal which ones others have tried. */
        LoginDelay delay(long now) {
            int count = level() + tried.suspect(now);
            return count >= MOST
                    ? LoginDelay.REJECTED
                    : LoginDelay.of(limits.delayAfter(count - FREE + 1), true);
        }
    }

    TrustedGuesses(Clock clock, Secret key, MisuseAlarms alarms) {
        this.clock = Clocks.monotonic(clock);
        this.nanos = Clocks.nanos(clock);
        this.key = key;
        this.alarms = alarms;
        this.places = new RecentMap<>(clock, DAY, HeapShare.WRONG_PASSWORDS.entries(PLACE_OCTETS));
    }

    /** Begins an attempt, which must be ended unless it is rejected. */
    synchronized LoginDelay begin(LoginAttempt attempt) {
        long now = clock.millis();
        Guesses here = guesses(attempt);
        here.tried.expire(now - DAY.toMillis());
        LoginDelay delay = here.delay(now);
        if (!delay.isRejected()) {
            here.tried.enter(attempt.fingerprint(key), delay.time(), now);
            places.put(Place.of(attempt), here);
        }
        return delay;
    }

    synchronized void end(LoginAttempt attempt, Outcome outcome) {
        long now = clock.millis();
        Guesses here = guesses(attempt);
        if (here.tried.end(attempt.fingerprint(key), outcome, now)) {
            here.allowed.take(1);
            reportOnceADay(attempt, here, now);
        }
        if (here.tried.size() == 0) {
            places.remove(Place.of(attempt));
        } else {
            places.put(Place.of(attempt), here);
        }
    }

    private Guesses guesses(LoginAttempt attempt) {
        Guesses here = places.get(Place.of(attempt)).orElseGet(Guesses::new);
        here.limits = attempt.limits();
        here.allowed.changeRate(here.limits.perUser());
        return here;
    }

    private void reportOnceADay(LoginAttempt attempt, Guesses here, long now) {
        boolean isReported = here.reportedAt.stream().anyMatch(it -> now - it < DAY.toMillis());
        if (here.level() > FREE && !isReported) {
            here.reportedAt = OptionalLong.of(now);
            alarms.raise(MisuseAlarms.TRUSTED_GUESSES, attempt.address(), attempt.user(), ADVICE)
                    .log("Alarm");
        }
    }

    /** An entry for each user and address. */
    synchronized List<DelayedLogins> list() {
        return places.toMap().entrySet().stream()
                .map(it -> listed(it.getKey(), it.getValue()))
                .toList();
    }

    private DelayedLogins listed(Place place, Guesses here) {
        long now = clock.millis();
        LoginDelay delay = here.delay(now);
        Duration wait =
                delay.isRejected()
                        ? here.allowed.timeUntil(1).plus(here.limits.maxDelay())
                        : delay.time();
        return new DelayedLogins(place.user, here.tried.wrong(), List.of(place.address), 1, wait);
    }

    /** As {@link FailedLogins#release}. */
    synchronized boolean release(String name) {
        return places.removeIf(it -> it.user.equals(name) || it.address.equals(name));
    }
}
