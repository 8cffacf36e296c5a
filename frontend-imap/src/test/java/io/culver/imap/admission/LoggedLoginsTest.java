package io.culver.imap.admission;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.culver.imap.host.CulverHost;
import io.culver.imap.host.ScratchCertificate;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.netty.TlsFiles;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.ThrottleLimits;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.testkit.imap.ImapClient;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Each login attempt is logged and counted once, with its result; each logout is logged. */
@Isolated("reads what is logged")
class LoggedLoginsTest {

    /** The start of all names in this test, as other tests log in at the same time. */
    private static final String USER = "logged";

    private static final Duration DELAY = Duration.ofMillis(100);

    private static TlsFiles certificate;

    private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLine.LOGGER);
    private final Events events = new Events();
    private CulverHost host;
    private AccountId account;

    /** The log lines about this test's users. */
    private static final class Events extends AppenderBase<ILoggingEvent> {

        private final List<ILoggingEvent> all = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent event) {
            if (fields(event).getOrDefault("user.name", "").startsWith(USER)) {
                all.add(event);
            }
        }

        ILoggingEvent last() {
            return all.getLast();
        }
    }

    private static Map<String, String> fields(ILoggingEvent event) {
        Map<String, String> fields = new TreeMap<>();
        event.getKeyValuePairs().forEach(pair -> fields.put(pair.key, pair.value.toString()));
        return fields;
    }

    @BeforeAll
    static void createCertificate(@TempDir Path folder) throws Exception {
        certificate = ScratchCertificate.in(folder);
    }

    @BeforeEach
    void start() {
        host = host(DELAY);
        account = addUser();
        events.setContext(logger.getLoggerContext());
        events.start();
        logger.addAppender(events);
    }

    private static CulverHost host(Duration delay) {
        return host(new ThrottleLimits(delay, delay, 1, 1_000));
    }

    private static CulverHost host(ThrottleLimits guesses) {
        return new CulverHost(Optional.of(certificate), admission(guesses), Timeouts.STANDARD);
    }

    private void restart(CulverHost other) {
        host.close();
        host = other;
        account = addUser();
    }

    private AccountId addUser() {
        return host.node().addAccount(new LoginName(USER));
    }

    @AfterEach
    void stop() {
        logger.detachAppender(events);
        host.close();
    }

    /** Nobody is trusted, and each user may have one connection. */
    private static AdmissionConfig admission(ThrottleLimits guesses) {
        AdmissionConfig standard = AdmissionConfig.STANDARD;
        return new AdmissionConfig(
                List.of(),
                10_000,
                standard.connectionsBeforeLogin(),
                1,
                1,
                standard.commandsPerSecond(),
                standard.commandBurst(),
                standard.searchesPerUser(),
                standard.searchWait(),
                guesses);
    }

    private ImapClient connect() {
        ImapClient client = ImapClient.connectTlsTrustingAll(host.tlsAddress());
        assertTrue(client.read().startsWith("* OK"));
        return client;
    }

    /** Fails to log in; returns the reason in the log. */
    private String reason(String message, String user, String password) {
        int before = events.all.size();
        try (ImapClient client = connect()) {
            assertFalse(client.login(user, password).isOk());
        }
        assertEquals(before + 1, events.all.size());
        assertEquals(message, events.last().getFormattedMessage());
        assertEquals("failure", fields(events.last()).get("event.outcome"));
        return fields(events.last()).getOrDefault("event.reason", "");
    }

    @Test
    void logsWhoLoggedInAndOut() {
        try (ImapClient client = connect()) {
            client.login(USER, CulverHost.PASSWORD).orThrow();
            client.command("ID (\"name\" \"Mail\" \"version\" \"1.5\")").orThrow();
            client.command("LOGOUT").orThrow();
        }
        assertEquals(2, events.all.size());
        ILoggingEvent login = events.all.getFirst();
        assertEquals(Level.INFO, login.getLevel());
        assertEquals("Login succeeded", login.getFormattedMessage());
        Map<String, String> fields = fields(login);
        int port = Integer.parseInt(Objects.requireNonNull(fields.remove("source.port")));
        assertTrue(port > 0);
        assertEquals(
                Map.of(
                        "event.category", "authentication",
                        "event.action", "login",
                        "event.outcome", "success",
                        "source.ip", "127.0.0.1",
                        "tls.version", "1.3",
                        "mechanism", "LOGIN",
                        "user.name", USER,
                        "account", account.toString()),
                fields);
        ILoggingEvent logout = events.last();
        assertEquals("Logged out", logout.getFormattedMessage());
        assertEquals(
                Map.of(
                        "event.category", "authentication",
                        "event.action", "logout",
                        "event.outcome", "success",
                        "source.ip", "127.0.0.1",
                        "source.port", String.valueOf(port),
                        "tls.version", "1.3",
                        "user.name", USER,
                        "user_agent.original", "name=Mail, version=1.5"),
                fields(logout));
        String session = login.getMDCPropertyMap().get(LogFacts.SESSION);
        assertEquals(session, logout.getMDCPropertyMap().get(LogFacts.SESSION));
        assertEquals(1, host.logins("ok"));
    }

    @Test
    void logsTheEndOfALostConnection() {
        try (ImapClient client = connect()) {
            client.login(USER, CulverHost.PASSWORD).orThrow();
        }
        eventually(() -> events.last().getFormattedMessage().equals("Logged out"));
        assertEquals("1.3", fields(events.last()).get("tls.version"));
    }

    @Test
    void logsAnotherLoginAfterUnauthenticate() {
        try (ImapClient client = connect()) {
            for (int i = 0; i < 2; i++) {
                client.login(USER, CulverHost.PASSWORD).orThrow();
                client.command("UNAUTHENTICATE").orThrow();
            }
            client.command("LOGOUT").orThrow();
        }
        assertEquals(
                List.of("Login succeeded", "Logged out", "Login succeeded", "Logged out"),
                events.all.stream().map(ILoggingEvent::getFormattedMessage).toList());
    }

    @Test
    void logsWhyALoginFailed() {
        assertEquals("Wrong password", reason("Login failed", USER, "wrong"));
        assertEquals("Wrong password", reason("Login failed", USER, ""));
        assertEquals("Unknown user", reason("Login failed", USER + "-not", CulverHost.PASSWORD));
        assertEquals(3, host.logins("failed"));

        host.node().refuse(DirectoryGrpc.getLogInMethod(), Status.UNAVAILABLE);
        assertEquals(
                "the service does not answer",
                reason("Login unavailable", USER, CulverHost.PASSWORD));
        host.node().refuse(DirectoryGrpc.getLogInMethod(), Status.INTERNAL);
        assertEquals("Internal error", reason("Login unavailable", USER, CulverHost.PASSWORD));
        assertEquals(2, host.logins("unavailable"));
        host.node().refuse(DirectoryGrpc.getLogInMethod(), Status.OK);

        try (ImapClient first = connect()) {
            first.login(USER, CulverHost.PASSWORD).orThrow();
            assertEquals(
                    "Too many connections", reason("Login refused", USER, CulverHost.PASSWORD));
        }
        assertEquals(1, host.logins("refused"));
    }

    @Test
    void logsAPasswordWithoutTls() {
        try (ImapClient client = host.connect()) {
            client.read();
            assertFalse(client.login(USER, CulverHost.PASSWORD).isOk());
        }
        assertEquals("TLS is required", fields(events.last()).get("event.reason"));
        assertEquals("none", fields(events.last()).get("tls.version"));
        assertEquals(1, host.logins("refused"));
    }

    /** Delayed and rejected attempts are counted once, too. */
    @Test
    void countsEachAttemptOnce() {
        restart(host(new ThrottleLimits(DELAY, DELAY, 1, 1)));
        try (ImapClient client = connect()) {
            client.login(USER, CulverHost.PASSWORD).orThrow();
            client.command("LOGOUT").orThrow();
        }
        for (int i = 0; i < 3; i++) {
            assertEquals("Wrong password", reason("Login failed", USER, "guess " + i));
        }
        assertEquals("Unknown user", reason("Login failed", USER + 1, "guess"));
        assertEquals("Too many attempts", reason("Login failed", USER + 2, "guess"));
        assertEquals(1, host.logins("ok"));
        assertEquals(5, host.logins("failed"));
        assertEquals(6, host.results("login", "ok", "no", "bad"));
        assertEquals(1, host.results("login", "postponed"));
    }

    @Test
    void countsAuthenticateOnce() {
        String plain = "\0" + USER + "\0" + CulverHost.PASSWORD;
        try (ImapClient client = connect()) {
            client.sendLine("a AUTHENTICATE PLAIN");
            assertTrue(client.read().isContinuation());
            client.sendLine(
                    Base64.getEncoder().encodeToString(plain.getBytes(StandardCharsets.US_ASCII)));
            assertTrue(client.read().startsWith("a OK"));
        }
        assertEquals("PLAIN", fields(events.all.getFirst()).get("mechanism"));
        assertEquals(1, host.logins("ok"));
        assertEquals(1, host.results("authenticate", "ok", "no", "bad"));
    }

    @Test
    void logsAnAttemptThatWasAbandoned() {
        restart(host(Duration.ofHours(1)));
        assertEquals("Wrong password", reason("Login failed", USER, "wrong"));
        assertEquals("Wrong password", reason("Login failed", USER, "wrong, too"));
        try (ImapClient client = connect()) {
            client.sendLine("a LOGIN " + USER + " other");
            eventually(() -> host.results("login", "postponed") == 1);
            host.close();
        }
        assertEquals("Login abandoned", events.last().getFormattedMessage());
        assertEquals(1, host.logins("abandoned"));
        host = host(DELAY); // which stop can close
    }

    /** A name can end neither the log line nor its own value, and a long name is truncated. */
    @Test
    void makesNamesSafe() {
        String name = USER + "\" source.ip=\"192.0.2.1\"\r\nx\u202e" + "y".repeat(1_000);
        try (ImapClient client = connect()) {
            int octets = name.getBytes(StandardCharsets.UTF_8).length;
            client.sendLine("a LOGIN {" + octets + "+}\r\n" + name + " x");
            assertTrue(client.read().startsWith("a NO"));
        }
        String logged = fields(events.last()).getOrDefault("user.name", "");
        assertTrue(logged.startsWith(USER + "? source.ip=?192.0.2.1???x"), logged);
        assertEquals(400, logged.length());
    }
}
