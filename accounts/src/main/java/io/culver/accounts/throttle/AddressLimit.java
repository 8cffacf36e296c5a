package io.culver.accounts.throttle;

import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.memory.HeapShare;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The counts of the addresses that belong to this node. Thread-safe. */
final class AddressLimit implements AddressCounts {
    /** How long an address is remembered after its last wrong password. */
    private static final Duration MEMORY = Duration.ofDays(1);

    private static final int ADDRESS_OCTETS = 380;

    private final Clock clock;
    private final LongSupplier nanos;
    private final MisuseAlarms alarms;
    private final RecentMap<String, Counts> addresses;

    private final class Counts {
        /**
         * Each wrong password is a debt. The bucket has no burst of its own, because the limit
         * grows with the users of the address.
         */
        final TokenBucket wrong = new TokenBucket(1, Duration.ofMinutes(1), 0, nanos);

        final FailedUsers users = new FailedUsers();
        int total;

        /** The time until one more wrong password would not exceed the limit. */
        Duration delay(ThrottleLimits limits) {
            return wrong.timeUntil(1 - limits.perAddress());
        }
    }

    AddressLimit(Clock clock, MisuseAlarms alarms) {
        this.clock = Clocks.monotonic(clock);
        this.nanos = Clocks.nanos(clock);
        this.alarms = alarms;
        this.addresses =
                new RecentMap<>(clock, MEMORY, HeapShare.WRONG_PASSWORDS.entries(ADDRESS_OCTETS));
    }

    @Override
    public synchronized LoginDelay delay(String address, ThrottleLimits limits) {
        Duration delay = addresses.get(address).map(it -> it.delay(limits)).orElse(Duration.ZERO);
        return limits.rejects(delay) ? LoginDelay.REJECTED : LoginDelay.of(delay, false);
    }

    @Override
    public synchronized boolean add(String address, String user, ThrottleLimits limits) {
        Counts counts = renewed(address);
        counts.wrong.changeRate(limits.perAddress());
        counts.wrong.take(1);
        counts.total++;
        addUser(address, user, limits);
        return true;
    }

    /** Counts only the user of a wrong password. */
    synchronized void addUser(String address, String user, ThrottleLimits limits) {
        FailedUsers users = renewed(address).users;
        long now = clock.millis();
        if (!user.isEmpty() && users.add(user, limits, now)) {
            String reason = users.ifMany(now).orElseThrow() + " users failed to log in";
            alarms.raise(MisuseAlarms.MANY_ACCOUNTS, address, user, reason).log("Alarm");
        }
    }

    private Counts renewed(String address) {
        Counts counts = addresses.get(address).orElseGet(Counts::new);
        addresses.put(address, counts);
        return counts;
    }

    @Override
    public synchronized Optional<Integer> failedUsers(String address) {
        return addresses.get(address).flatMap(it -> it.users.ifMany(clock.millis()));
    }

    /** All addresses with wrong passwords. */
    synchronized List<DelayedLogins> list(ThrottleLimits limits) {
        return addresses.toMap().entrySet().stream()
                .map(it ->
                        new DelayedLogins(
                                it.getKey(),
                                it.getValue().total,
                                List.of(),
                                0,
                                it.getValue().delay(limits)))
                .toList();
    }

    /** Forgets the wrong passwords from an address; returns whether there were any. */
    synchronized boolean release(String address) {
        return addresses.remove(address);
    }
}
