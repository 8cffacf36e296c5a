package io.culver.imap.grpc;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.Timeouts;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.testkit.imap.ImapClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The calls of a login. */
class LoginCallsTest {
    private static final Duration SHORT = Duration.ofMillis(10);
    private static final Duration ENDLESS = Duration.ofHours(1);
    private static final String FAILED = "NO [AUTHENTICATIONFAILED] Authentication failed";

    /** A server that trusts nobody. */
    private static CulverHost host(Duration delay, int perAddress) {
        var limits = new ThrottleLimits(delay, delay, 1, perAddress);
        var admission =
                new AdmissionConfig(List.of(), 1_000, 100, 100, 100, 100, 100, 1, delay, limits);
        var host = new CulverHost(Optional.empty(), admission, Timeouts.STANDARD);
        host.newAccount();
        return host;
    }

    private static String logIn(CulverHost host, String user, String password) {
        try (ImapClient client = host.connect()) {
            client.read();
            return client.login(user, password).status();
        }
    }

    private static void assertAccepted(CulverHost host) {
        String status = logIn(host, host.login(), CulverHost.PASSWORD);
        assertTrue(status.startsWith("OK"), status);
    }

    private static void failTwice(CulverHost host) {
        assertEquals(FAILED, logIn(host, host.login(), "wrong"));
        assertEquals(FAILED, logIn(host, host.login(), "")); // the front end knows that it is wrong
        assertEquals(0, host.hits("login-delay"));
    }

    private static Map<String, Long> calls(CulverHost host) {
        Map<String, Long> calls = new HashMap<>(host.calls(DirectoryGrpc.SERVICE_NAME));
        calls.putAll(host.calls(AdmissionGrpc.SERVICE_NAME));
        calls.keySet().removeAll(List.of("Renew", "AccountIds")); // they run in the background
        return calls;
    }

    @Test
    void aLoginIsOneCallAndOneMoreAfterADelay() {
        try (CulverHost host = host(SHORT, 1_000)) {
            assertEquals(FAILED, logIn(host, "nobody", "wrong"));
            assertEquals(Map.of("LogIn", 1L), calls(host), "an unknown user");
            assertAccepted(host);
            assertEquals(Map.of("LogIn", 2L), calls(host), "a new device");
            assertAccepted(host);
            assertEquals(Map.of("LogIn", 3L), calls(host), "a known device");
            failTwice(host);
            assertEquals(Map.of("LogIn", 5L), calls(host));
            assertAccepted(host);
            assertEquals(Map.of("LogIn", 7L), calls(host));
            assertEquals(1, host.hits("login-delay"));
        }
    }

    @Test
    void wrongPasswordsDelayUntilTheRightOne() {
        try (CulverHost host = host(SHORT, 1_000)) {
            failTwice(host);
            assertEquals(FAILED, logIn(host, host.login(), "third"));
            assertEquals(1, host.hits("login-delay"));
            assertAccepted(host);
            assertEquals(2, host.hits("login-delay"));
            assertAccepted(host);
            assertEquals(2, host.hits("login-delay"));
        }
    }

    @Test
    void theDelayComesBeforeTheCheck() {
        try (CulverHost host = host(ENDLESS, 1_000);
                ImapClient client = host.connect()) {
            failTwice(host);
            long hashes = host.hashes();
            client.read();
            client.sendLine("a LOGIN " + host.login() + " \"" + CulverHost.PASSWORD + '"');
            eventually(() -> host.results("login", "postponed") == 1);
            assertEquals(hashes, host.hashes());
            assertTrue(hashes > 0);
        }
    }

    @Test
    void anAddressThatGuessesIsRejectedExceptForItsKnownUsers() {
        try (CulverHost host = host(Duration.ZERO, 1)) {
            assertAccepted(host);
            assertEquals(FAILED, logIn(host, "first", "123456"));
            assertEquals(
                    "NO [UNAVAILABLE] Too many login attempts; try again later",
                    logIn(host, "second", "123456"));
            assertAccepted(host);
        }
    }

    @Test
    void aPollIsThreeCallsWhetherOrNotTheAccountIsLoaded() {
        try (CulverHost host = host(SHORT, 1_000)) {
            session(host, "APPEND INBOX {14+}\r\nSubject: a\r\n\r\n");
            Runnable poll =
                    () -> session(host, "SELECT INBOX", "FETCH * (FLAGS BODY.PEEK[])", "LOGOUT");

            assertEquals(List.of("LogIn", "Open", "Fetch"), host.node().calls().during(poll));
            host.node().service().mail().owners().evictAll();
            assertEquals(List.of("LogIn", "Open", "Fetch"), host.node().calls().during(poll));
        }
    }

    private static void session(CulverHost host, String... commands) {
        try (ImapClient client = host.connect()) {
            client.read();
            host.login(client);
            for (String command : commands) {
                client.command(command).orThrow();
            }
        }
    }
}
