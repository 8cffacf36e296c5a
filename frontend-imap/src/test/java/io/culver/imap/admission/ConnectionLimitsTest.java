package io.culver.imap.admission;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.Timeouts;
import io.culver.model.Network;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients that exceed the limits for connections, commands and failed logins. */
class ConnectionLimitsTest {

    private static final Duration DELAY = Duration.ofMillis(200);
    private static final Duration DELAY_MAX = Duration.ofMillis(1_500);

    private final List<ImapClient> clients = new ArrayList<>();

    @AfterEach
    void close() {
        clients.forEach(ImapClient::close);
    }

    private static CulverHost host(AdmissionConfig admission) {
        var host = new CulverHost(Optional.empty(), admission, Timeouts.STANDARD);
        host.newAccount();
        return host;
    }

    private ImapClient connect(CulverHost host) {
        ImapClient client = host.connect();
        clients.add(client);
        return client;
    }

    private ImapClient greeted(CulverHost host) {
        ImapClient client = connect(host);
        assertTrue(client.read().startsWith("* OK"));
        return client;
    }

    @CanIgnoreReturnValue
    private ImapClient loggedIn(CulverHost host) {
        ImapClient client = greeted(host);
        host.login(client);
        return client;
    }

    /** Above the limit, the oldest unauthenticated connection is closed. */
    @Test
    void closesTheOldestUnauthenticatedConnection() {
        try (CulverHost host = host(new Config().connectionsBeforeLogin(10).build())) {
            ImapClient user = loggedIn(host);
            List<ImapClient> unauthenticated =
                    IntStream.range(0, 30).mapToObj(i -> greeted(host)).toList();
            for (ImapClient oldest : unauthenticated.subList(0, 20)) {
                assertTrue(oldest.read().startsWith("* BYE [LIMIT]"));
                assertTrue(oldest.readsEnd());
            }
            for (ImapClient youngest : unauthenticated.subList(20, 30)) {
                youngest.command("NOOP").orThrow();
            }
            user.command("SELECT INBOX").orThrow();
            loggedIn(host).command("NOOP").orThrow();
            eventually(() -> host.hits("connections-before-login") == 21);
        }
    }

    /** Rule A1. */
    @Test
    void limitsNewConnectionsPerMinute() {
        try (CulverHost host = host(new Config().connectionsPerMinute(5).build())) {
            ImapClient user = loggedIn(host);
            IntStream.range(0, 4).forEach(i -> greeted(host));
            ImapClient refused = connect(host);
            String answer = refused.read().text();
            assertTrue(answer.startsWith("* BYE [LIMIT]"), answer);
            assertTrue(refused.readsEnd());
            assertEquals(1, host.hits("connection-rate"));
            user.command("SELECT INBOX").orThrow();
        }
    }

    @Test
    void limitsConnectionsPerUser() {
        try (CulverHost host = host(new Config().connectionsPerUser(3).build())) {
            ImapClient first = loggedIn(host);
            loggedIn(host);
            loggedIn(host);
            ImapClient fourth = greeted(host);
            String refused = fourth.login(host.login(), CulverHost.PASSWORD).status();
            assertTrue(refused.startsWith("NO [UNAVAILABLE]"), refused);
            assertFalse(fourth.command("SELECT INBOX").isOk());
            first.command("LOGOUT").orThrow();
            eventually(() -> fourth.login(host.login(), CulverHost.PASSWORD).isOk());
            fourth.command("SELECT INBOX").orThrow();
        }
    }

    @Test
    void delaysCommandsAboveTheRate() {
        try (CulverHost host = host(new Config().commands(50, 20).build())) {
            ImapClient client = loggedIn(host);
            long start = System.nanoTime();
            IntStream.range(0, 70).forEach(i -> client.sendLine("n" + i + " NOOP"));
            for (int i = 0; i < 70; i++) {
                assertTrue(client.read().startsWith("n" + i + " OK"));
            }
            Duration taken = Duration.ofNanos(System.nanoTime() - start);
            assertTrue(taken.compareTo(Duration.ofMillis(900)) > 0, taken::toString);
            assertTrue(host.hits("command-rate") > 0);
        }
    }

    @Test
    void limitsSearchesPerUser() {
        try (CulverHost host = host(new Config().searchWait(DELAY).build())) {
            var held = new CountDownLatch(1);
            host.node().hold(MessagesGrpc.getSearchMethod(), held);
            List<ImapClient> running = IntStream.range(0, 2).mapToObj(i -> loggedIn(host)).toList();
            for (ImapClient client : running) {
                client.command("SELECT INBOX").orThrow();
                client.sendLine("a SEARCH TEXT x");
            }
            ImapClient third = loggedIn(host);
            third.append("INBOX", "Subject: x\r\n\r\n".getBytes(US_ASCII)).orThrow();
            third.command("SELECT INBOX").orThrow();
            eventually(() -> third.command("SEARCH TEXT x").status().startsWith("NO [LIMIT]"));
            assertTrue(host.hits("searches-per-user") > 0);
            for (String other : List.of("SORT (DATE) UTF-8 ALL", "THREAD REFERENCES UTF-8 ALL")) {
                String refused = third.command(other).status();
                assertTrue(refused.startsWith("NO [LIMIT]"), refused);
            }
            held.countDown();
            for (ImapClient client : running) {
                assertTrue(client.readTo("a", line -> {}).startsWith("a OK"));
            }
            third.command("SEARCH TEXT x").orThrow();
        }
    }

    @Test
    void refusesLoginsOfManyUsersFromOneClient() {
        var config = new Config().noDelay().guessesPerAddress(1).build();
        try (CulverHost host = host(config)) {
            var user = loggedIn(host);
            assertTrue(failure(host, 1).startsWith("NO [AUTHENTICATIONFAILED]"));
            assertTrue(failure(host, 2).startsWith("NO [UNAVAILABLE]"));
            assertEquals(1, host.hits("login-spraying"));
            user.command("SELECT INBOX").orThrow();
            assertTrue(loggedIn(host).command("SELECT INBOX").isOk());
        }
    }

    private String failure(CulverHost host, int user) {
        return greeted(host).login("nobody" + user + "@example.org", "123456").status();
    }

    /** Failed logins on several connections delay the next login, even with the right password. */
    @Test
    void delaysLoginsAfterFailures() {
        try (CulverHost host = host(new Config().build())) {
            for (int i = 0; i < 5; i++) {
                assertFalse(greeted(host).login(host.login(), "guess " + i).isOk());
            }
            List<ImapClient> guessing =
                    IntStream.range(0, 10).mapToObj(i -> greeted(host)).toList();
            ImapClient right = greeted(host);
            long start = System.nanoTime();
            String guess = "g LOGIN " + host.login() + " \"\"\r\nh NOOP";
            guessing.forEach(each -> each.sendLine(guess));
            host.login(right);
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            assertTrue(waited.compareTo(DELAY_MAX) >= 0, waited::toString);
            for (ImapClient each : guessing) {
                assertTrue(each.read().startsWith("g NO [AUTHENTICATIONFAILED]"));
                assertTrue(each.read().startsWith("h OK"), "commands keep their order");
            }
            assertTrue(host.hits("login-delay") >= 11);
        }
    }

    @Test
    void ignoresADeviceWithAnOldPassword() {
        try (CulverHost host = host(new Config().build())) {
            for (int i = 0; i < 6; i++) {
                assertFalse(greeted(host).login(host.login(), "old").isOk());
            }
            assertTrue(loggedIn(host).command("SELECT INBOX").isOk());
            assertEquals(0, host.hits("login-delay"));
        }
    }

    /** A delayed login is cancelled if its client disconnects. */
    @Test
    void cancelsTheLoginOfADisconnectedClient() {
        try (CulverHost host = host(new Config().build())) {
            for (int i = 0; i < 4; i++) {
                assertFalse(greeted(host).login(host.login(), "guess " + i).isOk());
            }
            ImapClient leaving = greeted(host);
            leaving.sendLine("a LOGIN " + host.login() + " {13+}\r\n" + CulverHost.PASSWORD);
            leaving.close();
            assertTrue(loggedIn(host).command("SELECT INBOX").isOk());
        }
    }

    /** Builds the limits for a test, without trusted networks. */
    private static final class Config {

        private static final AdmissionConfig STANDARD = AdmissionConfig.STANDARD;
        private int perMinute = 10_000;
        private int beforeLogin = 1_000;
        private int perUser = STANDARD.connectionsPerUser();
        private int commandsPerSecond = STANDARD.commandsPerSecond();
        private int commandBurst = STANDARD.commandBurst();
        private Duration searchWait = STANDARD.searchWait();
        private Duration delay = DELAY;
        private int guessesPerAddress = 1_000;

        Config connectionsPerMinute(int max) {
            perMinute = max;
            return this;
        }

        Config connectionsBeforeLogin(int max) {
            beforeLogin = max;
            return this;
        }

        Config connectionsPerUser(int max) {
            perUser = max;
            return this;
        }

        Config commands(int perSecond, int burst) {
            commandsPerSecond = perSecond;
            commandBurst = burst;
            return this;
        }

        Config guessesPerAddress(int aMinute) {
            guessesPerAddress = aMinute;
            return this;
        }

        Config noDelay() {
            delay = Duration.ZERO;
            return this;
        }

        Config searchWait(Duration max) {
            searchWait = max;
            return this;
        }

        AdmissionConfig build() {
            List<Network> trustedNetworks = List.of();
            return new AdmissionConfig(
                    trustedNetworks,
                    perMinute,
                    beforeLogin,
                    perUser,
                    STANDARD.connectionsPerUserAndAddress(),
                    commandsPerSecond,
                    commandBurst,
                    STANDARD.searchesPerUser(),
                    searchWait,
                    new ThrottleLimits(delay, DELAY_MAX, 1, guessesPerAddress));
        }
    }
}
