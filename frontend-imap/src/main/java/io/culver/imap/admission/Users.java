package io.culver.imap.admission;

import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.Waits;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Limits the connections, commands and searches of each user who is logged in. Thread-safe. */
final class Users {

    private final Clock clock;
    private final AdmissionConfig config;
    private final Alarms alarms;
    private final LimitHits hits;
    private final Map<LoginName, User> loggedIn = new HashMap<>();

    Users(Clock clock, AdmissionConfig config, Alarms alarms, LimitHits hits) {
        this.clock = Clocks.monotonic(clock);
        this.config = config;
        this.alarms = alarms;
        this.hits = hits;
    }

    private record User(TokenBucket commands, Semaphore searches, List<Counted> connections) {}

    /** Counts a connection; empty if the user has too many that are in use. */
    synchronized Optional<UserConnection> admit(LoginName name, InetAddress address) {
        User user = loggedIn.computeIfAbsent(name, _ -> newUser());
        Network client = Network.ofClient(address);
        List<Counted> ofClient =
                user.connections.stream().filter(it -> it.client.equals(client)).toList();
        if (!makeRoom(ofClient, config.connectionsPerUserAndAddress())
                || !makeRoom(user.connections, config.connectionsPerUser())) {
            return Optional.empty();
        }
        var connection = new Counted(name, address, client, user);
        user.connections.add(connection);
        return Optional.of(connection);
    }

    /**
     * At the limit, ends the connection that has been silent longest. Sleeping devices leave theirs
     * open.
     */
    private boolean makeRoom(List<Counted> connections, int limit) {
        if (connections.size() < limit) {
            return true;
        }
        Counted oldest =
                Collections.min(connections, Comparator.comparingLong(it -> it.silentSince));
        if (oldest.silentSince > clock.millis() - FrontendLimits.SILENT.toMillis()) {
            return false;
        }
        oldest.user.connections.remove(oldest);
        oldest.disconnect.run();
        return true;
    }

    private User newUser() {
        Duration second = Duration.ofSeconds(1);
        var commands =
                new TokenBucket(
                        config.commandsPerSecond(),
                        second,
                        config.commandBurst(),
                        Clocks.nanos(clock));
        var searches = new Semaphore(config.searchesPerUser(), true); // fair: first in, first out
        return new User(commands, searches, new ArrayList<>(2));
    }

    private synchronized void release(Counted connection) {
        List<Counted> others = connection.user.connections;
        if (others.remove(connection) && others.isEmpty()) {
            loggedIn.remove(connection.name);
        }
    }

    private final class Counted implements UserConnection {

        private final LoginName name;
        private final InetAddress address;
        private final Network client;
        private final User user;
        private volatile long silentSince = Long.MAX_VALUE;
        private volatile Runnable disconnect = () -> {};

        Counted(LoginName name, InetAddress address, Network client, User user) {
            this.name = name;
            this.address = address;
            this.client = client;
            this.user = user;
        }

        @Override
        public Duration countCommand() {
            return user.commands().take(1);
        }

        @Override
        public void countSent(long octets) {
            alarms.sent(name, address, octets);
        }

        @Override
        public <T> T search(Supplier<T> search) {
            if (!Waits.within(config.searchWait(), user.searches()::tryAcquire)) {
                hits.count(ClientLimit.SEARCHES_PER_USER);
                throw new MailException(MailError.LIMIT, "Too many searches at once");
            }
            try {
                return search.get();
            } finally {
                user.searches().release();
            }
        }

        @Override
        public void end() {
            release(this);
        }

        @Override
        public void use() {
            silentSince = Long.MAX_VALUE;
        }

        @Override
        public void rest(Runnable end) {
            disconnect = end;
            silentSince = clock.millis();
        }
    }
}
