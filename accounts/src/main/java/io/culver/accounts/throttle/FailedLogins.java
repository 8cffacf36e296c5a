package io.culver.accounts.throttle;

import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.memory.HeapShare;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The wrong passwords for each user, and the networks from which the user has logged in.
 * Thread-safe.
 */
public final class FailedLogins {
    /** How long wrong passwords are remembered. */
    private static final Duration DAY = Duration.ofDays(1);

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** How long a network is known after a login. */
    private static final Duration KNOWN = Duration.ofDays(30);

    /** Wrong passwords for a user that each address may try in a day, whatever others do. */
    private static final int FREE_PER_ADDRESS = 5;

    /** Further wrong passwords for a user, from all addresses, before their rate is limited. */
    private static final int BURST = 20;

    /** The heap of a pair of a user and a network. */
    private static final int KNOWN_OCTETS = 250;

    /** The heap of a pair of a user and an address with wrong passwords. */
    private static final int TRIED_OCTETS = 1024;

    /** The heap of a user with wrong passwords. */
    private static final int USER_OCTETS = 230;

    private final Clock clock;
    private final LongSupplier nanos;
    private final Secret key;
    private final RecentMap<Place, Boolean> known;
    private final RecentMap<Place, TriedPasswords> tried;
    private final RecentMap<String, TokenBucket> users;

    /** Those of the latest attempt, for {@link #list}. */
    private ThrottleLimits latestLimits = ThrottleLimits.STANDARD;

    /** A user at an address or in a network. */
    private record Place(String user, String where) {}

    FailedLogins(Clock clock, Secret key) {
        this.clock = Clocks.monotonic(clock);
        this.nanos = Clocks.nanos(clock);
        this.key = key;
        this.known = new RecentMap<>(clock, KNOWN, HeapShare.KNOWN_LOGINS.entries(KNOWN_OCTETS));
        this.tried = new RecentMap<>(clock, DAY, HeapShare.WRONG_PASSWORDS.entries(TRIED_OCTETS));
        this.users = new RecentMap<>(clock, DAY, HeapShare.WRONG_PASSWORDS.entries(USER_OCTETS));
    }

    /** Begins an attempt, which must be ended unless it is rejected. */
    public synchronized LoginDelay begin(LoginAttempt attempt) {
        ThrottleLimits limits = attempt.limits();
        latestLimits = limits;
        long now = clock.millis();
        Place place = new Place(attempt.user(), attempt.address());
        TriedPasswords here = tried.get(place).orElseGet(TriedPasswords::new);
        here.expire(now - DAY.toMillis());
        long password = attempt.fingerprint(key);
        boolean isKnown = isKnown(attempt);
        if (!isKnown
                && here.size() >= FREE_PER_ADDRESS
                && !here.isKnownWrong(password)
                && limits.rejects(delayOf(attempt.user()))) {
            return LoginDelay.REJECTED;
        }
        LoginDelay delay = here.begin(password, limits, isKnown, now);
        if (!delay.isRejected()) {
            tried.put(place, here);
        }
        return delay;
    }

    private boolean isKnown(LoginAttempt attempt) {
        return known.get(new Place(attempt.user(), attempt.network())).isPresent();
    }

    private Duration delayOf(String user) {
        return users.get(user).map(guesses -> guesses.timeUntil(1)).orElse(Duration.ZERO);
    }

    /**
     * Ends an attempt. Returns true if its address must count it: it is a new wrong password for a
     * user who has never logged in from there.
     */
    public synchronized boolean end(LoginAttempt attempt, Outcome outcome) {
        long now = clock.millis();
        Place place = new Place(attempt.user(), attempt.address());
        if (outcome == Outcome.RIGHT) {
            known.put(new Place(attempt.user(), attempt.network()), true);
            tried.remove(place); // typing errors are forgiven
            return false;
        }
        TriedPasswords here = tried.get(place).orElseGet(TriedPasswords::new);
        boolean isNew = here.end(attempt.fingerprint(key), outcome, now);
        if (here.size() == 0) {
            tried.remove(place);
        } else {
            tried.put(place, here);
        }
        boolean counts = isNew && !isKnown(attempt);
        if (counts && here.size() > FREE_PER_ADDRESS) {
            countGuess(attempt.user(), attempt.limits().perUser());
        }
        return counts;
    }

    private void countGuess(String user, int perMinute) {
        TokenBucket guesses =
                users.get(user).orElseGet(() -> new TokenBucket(perMinute, MINUTE, BURST, nanos));
        guesses.changeRate(perMinute);
        guesses.take(1);
        users.put(user, guesses);
    }

    /**
     * The position of a login in the queue for hashing: known devices first, then those that have
     * tried least. So a flood of guesses delays mostly itself.
     */
    public synchronized int position(LoginName user, InetAddress client) {
        String name = user.unicode().value();
        return known.get(new Place(name, Network.around(client).toString())).isPresent()
                ? 0
                : tried.get(new Place(name, Network.ofSite(client).toString()))
                        .map(TriedPasswords::size)
                        .orElse(0);
    }

    synchronized ThrottleLimits latestLimits() {
        return latestLimits;
    }

    /** All users with wrong passwords or attempts in progress. */
    synchronized List<DelayedLogins> list() {
        Map<String, Map<String, TriedPasswords>> byUser = new HashMap<>();
        tried.toMap()
                .forEach((place, passwords) ->
                        byUser.computeIfAbsent(place.user(), _ -> new HashMap<>())
                                .put(place.where(), passwords));
        return byUser.entrySet().stream().map(it -> ofUser(it.getKey(), it.getValue())).toList();
    }

    private DelayedLogins ofUser(String user, Map<String, TriedPasswords> from) {
        Duration delay = delayOf(user);
        for (TriedPasswords passwords : from.values()) {
            Duration here = passwords.delay(latestLimits, clock.millis());
            delay = here.compareTo(delay) > 0 ? here : delay;
        }
        Comparator<Map.Entry<String, TriedPasswords>> most =
                Comparator.comparingInt(each -> -each.getValue().wrong());
        return new DelayedLogins(
                user,
                from.values().stream().mapToInt(TriedPasswords::wrong).sum(),
                from.entrySet().stream()
                        .sorted(most)
                        .limit(DelayedLogins.ADDRESSES)
                        .map(Map.Entry::getKey)
                        .toList(),
                from.size(),
                delay);
    }

    /**
     * Forgets the wrong passwords for a user, or from an address; returns whether there were any.
     * Known networks stay known.
     */
    synchronized boolean release(String name) {
        boolean isUser = users.remove(name);
        boolean isTried =
                tried.removeIf(place -> place.user().equals(name) || place.where().equals(name));
        return isUser || isTried;
    }
}
