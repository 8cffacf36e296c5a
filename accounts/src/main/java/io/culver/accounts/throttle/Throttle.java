package io.culver.accounts.throttle;

import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Delays or rejects logins after wrong passwords. Unusually many attempts in progress count as
 * wrong, so that guessing in parallel does not help. Thread-safe.
 */
public final class Throttle implements DelayedLogins.Register {
    private final FailedLogins users;
    private final TrustedGuesses trusted;
    private final AddressLimit addresses;
    private final ThrottlePeers peers;
    private final Counter unshared;

    /**
     * @param random must be cryptographically secure
     */
    public Throttle(
            ThrottlePeers peers, Clock clock, RandomGenerator random, MeterRegistry meters) {
        byte[] key = new byte[32];
        random.nextBytes(key);
        var alarms = new MisuseAlarms(meters);
        this.users = new FailedLogins(clock, Secret.of(key));
        this.trusted = new TrustedGuesses(clock, Secret.of(key), alarms);
        this.addresses = new AddressLimit(clock, alarms);
        this.peers = peers;
        this.unshared = meters.counter("culver_unshared_guesses_total");
        Gauge.builder("culver_held_logins", this, it -> it.list().size()).register(meters);
    }

    /** Begins an attempt, which must be ended unless it is rejected. */
    public LoginDelay begin(LoginAttempt attempt) {
        if (attempt.limits().isTrusted()) {
            return trusted.begin(attempt);
        }
        LoginDelay ofUser = users.begin(attempt);
        if (ofUser.isRejected() || ofUser.skipsAddress()) {
            return ofUser;
        }
        LoginDelay ofAddress = LoginDelay.REJECTED; // unless the call returns
        try {
            ofAddress =
                    atAddress(
                            attempt.address(), it -> it.delay(attempt.address(), attempt.limits()));
            return ofUser.max(ofAddress);
        } finally {
            if (ofAddress.isRejected()) {
                end(attempt, Outcome.UNCHECKED);
            }
        }
    }

    /** Ends an attempt, and counts a wrong password. */
    public void end(LoginAttempt attempt, Outcome outcome) {
        if (attempt.limits().isTrusted()) {
            trusted.end(attempt, outcome);
        } else if (users.end(attempt, outcome)) {
            String address = attempt.address();
            if (!atAddress(address, it -> it.add(address, attempt.user(), attempt.limits()))) {
                addresses.addUser(address, attempt.user(), attempt.limits());
            }
        }
    }

    /**
     * Present if the client's address has failed for many users: at least for this many. This node
     * may have counted them in place of the address's node.
     */
    public Optional<Integer> failedUsers(InetAddress client) {
        String address = Network.ofSite(client).toString();
        return addresses
                .failedUsers(address)
                .or(() -> atAddress(address, it -> it.failedUsers(address)));
    }

    /** While the node of an address does not respond, this one counts, so that logins continue. */
    private <T> T atAddress(String address, Function<AddressCounts, T> step) {
        try {
            return step.apply(peers.ofAddress(address).orElse(addresses));
        } catch (MailException unavailable) {
            unshared.increment();
            return step.apply(addresses);
        }
    }

    /** The counts of this node's users. */
    public FailedLogins users() {
        return users;
    }

    /** The counts of this node's addresses. */
    public AddressCounts addresses() {
        return addresses;
    }

    @Override
    public List<DelayedLogins> list() {
        return Stream.of(users.list(), trusted.list(), addresses.list(users.latestLimits()))
                .flatMap(List::stream)
                .filter(each -> each.delay().isPositive())
                .sorted(Comparator.comparingInt(DelayedLogins::wrongPasswords).reversed())
                .limit(MAX)
                .toList();
    }

    @Override
    public boolean release(String name) {
        boolean isUser = users.release(name);
        boolean isAddress = addresses.release(name);
        boolean isTrusted = trusted.release(name);
        return isUser || isAddress || isTrusted;
    }
}
