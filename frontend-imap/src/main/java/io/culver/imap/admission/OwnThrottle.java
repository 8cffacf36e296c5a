package io.culver.imap.admission;

import com.github.benmanes.caffeine.cache.Cache;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.Secret;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * Counts wrong passwords at this front end alone, for mailbox nodes of version 0.1, which cannot
 * count. The rules are those of the nodes, but with fixed periods. Thread-safe.
 */
public final class OwnThrottle {
    /** How long a wrong password delays others, and counts for its user. */
    private static final Duration PERIOD = Duration.ofMinutes(10);

    /** How long a network is known after a login. */
    private static final Duration KNOWN = Duration.ofDays(30);

    /** Passwords for a user that each address may try, whatever others do. */
    private static final int FREE_PER_ADDRESS = 5;

    /** Passwords that are remembered for a user at an address. */
    private static final int MAX_TRIED = 10;

    private final Secret key;

    /** Fingerprints of passwords, oldest first: true if wrong, false while being checked. */
    private final Cache<Place, LinkedHashMap<Long, Boolean>> tried;

    private final Cache<Place, Boolean> known;
    private final Cache<String, AtomicInteger> users;
    private final Cache<String, AtomicInteger> addresses;

    /** A user at an address or in a network. */
    private record Place(String user, String where) {}

    /**
     * @param random must be cryptographically secure
     */
    public OwnThrottle(Clock clock, RandomGenerator random) {
        byte[] octets = new byte[32];
        random.nextBytes(octets);
        key = Secret.of(octets);
        tried = cache(clock, PERIOD);
        known = cache(clock, KNOWN);
        users = cache(clock, PERIOD);
        addresses = cache(clock, Duration.ofMinutes(1));
    }

    private static <K, V> Cache<K, V> cache(Clock clock, Duration time) {
        return Caches.ofAtMost(FrontendLimits.REMEMBERED_CLIENTS, clock)
                .expireAfterWrite(time)
                .build();
    }

    /** Begins an attempt, which delays others until it ends. */
    public synchronized LoginDelay begin(LoginAttempt attempt) {
        Place place = new Place(attempt.user(), attempt.address());
        LinkedHashMap<Long, Boolean> here = tried.get(place, _ -> new LinkedHashMap<>());
        long password = attempt.fingerprint(key);
        int others = here.size() - (here.containsKey(password) ? 1 : 0);
        long perPeriod = attempt.limits().perUser() * PERIOD.toMinutes();
        boolean isKnown = isKnown(attempt);
        if (!isKnown && others >= FREE_PER_ADDRESS && count(users, attempt.user()) >= perPeriod) {
            return LoginDelay.REJECTED;
        }
        here.putIfAbsent(password, false);
        if (here.size() > MAX_TRIED) {
            var _ = here.pollFirstEntry();
        }
        tried.put(place, here);
        return LoginDelay.of(attempt.limits().delayAfter(others), isKnown);
    }

    /** Ends an attempt. Returns true if its address must count it. */
    public synchronized boolean end(LoginAttempt attempt, Outcome outcome) {
        Place place = new Place(attempt.user(), attempt.address());
        if (outcome == Outcome.RIGHT) {
            known.put(new Place(attempt.user(), attempt.network()), true);
            tried.invalidate(place);
            return false;
        }
        LinkedHashMap<Long, Boolean> here = tried.get(place, _ -> new LinkedHashMap<>());
        long password = attempt.fingerprint(key);
        if (outcome == Outcome.UNCHECKED) {
            var _ = here.remove(password, false);
            return false;
        }
        boolean isRepeated = Boolean.TRUE.equals(here.replace(password, true));
        if (isRepeated || isKnown(attempt)) {
            return false;
        }
        if (here.size() > FREE_PER_ADDRESS) {
            add(users, attempt.user());
        }
        return true;
    }

    /** The delay for a user who has never logged in from the attempt's address. */
    public LoginDelay delayOfAddress(LoginAttempt attempt) {
        return count(addresses, attempt.address()) < attempt.limits().perAddress()
                ? LoginDelay.NONE
                : LoginDelay.REJECTED;
    }

    public void addToAddress(LoginAttempt attempt) {
        add(addresses, attempt.address());
    }

    private boolean isKnown(LoginAttempt attempt) {
        return known.getIfPresent(new Place(attempt.user(), attempt.network())) != null;
    }

    private static int count(Cache<String, AtomicInteger> counts, String name) {
        AtomicInteger count = counts.getIfPresent(name);
        return count == null ? 0 : count.get();
    }

    private static void add(Cache<String, AtomicInteger> counts, String name) {
        counts.get(name, _ -> new AtomicInteger()).incrementAndGet();
    }
}
