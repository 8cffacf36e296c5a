package io.culver.accounts.throttle;

import io.culver.model.HeapShare;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** The counts of the addresses that belong to this node. Thread-safe. */
final class AddressLimit implements AddressCounts {
    /** How long an address is remembered after its last wrong password. */
    private static final Duration MEMORY = Duration.ofDays(1);

    /** Each takes about 200 octets. */
    private static final int MAX_ADDRESSES = HeapShare.OF_THIS_PROCESS.entries(1, 200);

    private final Clock clock;
    private final RecentMap<String, LeakyBucket> addresses;

    AddressLimit(Clock clock) {
        this.clock = Clocks.monotonic(clock);
        this.addresses = new RecentMap<>(clock, MEMORY, MAX_ADDRESSES);
    }

    @Override
    public synchronized LoginDelay delay(String address, ThrottleLimits limits) {
        Duration delay = addresses.get(address).map(it -> delay(it, limits)).orElse(Duration.ZERO);
        return limits.rejects(delay) ? LoginDelay.REJECTED : LoginDelay.of(delay, false);
    }

    private Duration delay(LeakyBucket wrong, ThrottleLimits limits) {
        return wrong.delay(limits.perAddress(), limits.perAddress(), clock.millis());
    }

    @Override
    public synchronized void add(String address, ThrottleLimits limits) {
        LeakyBucket wrong = addresses.get(address).orElseGet(LeakyBucket::new);
        wrong.add(limits.perAddress(), clock.millis());
        addresses.put(address, wrong);
    }

    /** All addresses with wrong passwords. */
    synchronized List<DelayedLogins> list(ThrottleLimits limits) {
        return addresses.toMap().entrySet().stream()
                .map(it ->
                        new DelayedLogins(
                                it.getKey(),
                                it.getValue().total(),
                                List.of(),
                                0,
                                delay(it.getValue(), limits)))
                .toList();
    }

    /** Forgets the wrong passwords from an address; returns whether there were any. */
    synchronized boolean release(String address) {
        return addresses.remove(address);
    }
}
