package io.culver.standalone.server;

import static io.culver.standalone.server.AuthClient.base64;
import static io.culver.standalone.server.AuthClient.challenge;
import static io.culver.standalone.server.AuthClient.plain;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.limits.QuestionLimits;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.model.login.AppPassword.Access;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.admin.login.ListAppPasswords;
import io.culver.node.admin.login.ListLogins;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.imap.ScramClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins at an MTA, by Dovecot's authentication protocol. A delay outlasts each test. */
@Timeout(120)
@Tag("slow")
class MtaLoginsTest {
    private static final String ADA = "ada@example.org";
    private static final String PASSWORD = "correct horse";
    private static final String HOME = "127.0.0.1";

    @TempDir private static Path data;
    private static CulverServer server;
    private static AdministrationClient administration;

    private AuthClient mta;

    @BeforeAll
    static void start() throws IOException {
        server =
                CulverServer.start(
                        Settings.of(
                                Map.ofEntries(
                                        Map.entry("culver.store", "memory"),
                                        Map.entry("culver.data", data.toString()),
                                        Map.entry("culver.accounts.default-domain", "example.org"),
                                        Map.entry("culver.imap.port", 0),
                                        Map.entry("culver.imap.insecure-plaintext-login", true),
                                        Map.entry("culver.imap.proxy-protocol-from", "127.0.0.1"),
                                        Map.entry("culver.auth.enabled", true),
                                        Map.entry("culver.auth.port", 0),
                                        Map.entry(
                                                "culver.auth.socket",
                                                data.resolve("auth").toString()),
                                        Map.entry(
                                                "culver.login.mechanisms",
                                                "PLAIN, SCRAM-SHA-256, SCRAM-SHA-256-PLUS, EXTERNAL, XOAUTH2"),
                                        Map.entry("culver.limits.login-delay", "30s"),
                                        Map.entry("culver.limits.login-delay-max", "30s"))));
        administration = AdministrationClient.open(data);
        var _ = add(ADA);
    }

    private static LoginName add(String user) {
        var name = new LoginName(user);
        administration.addAccount(name, Secret.of(PASSWORD));
        return name;
    }

    @AfterAll
    static void stop() {
        administration.close();
        server.close();
    }

    @BeforeEach
    void connect() throws IOException {
        mta = new AuthClient(server.auth().orElseThrow(), 2);
    }

    @AfterEach
    void disconnect() throws IOException {
        mta.close();
    }

    private void assertServes() throws IOException {
        assertEquals("OK\t99\tuser=" + ADA, mta.ask(plain(99, HOME, ADA, PASSWORD)));
    }

    /** Logs in by IMAP from this address, and returns the response. */
    private static String imap(String address, String user, String password) throws IOException {
        try (var client = new LmtpClient(server.frontend().orElseThrow().address().orElseThrow())) {
            client.play("C: PROXY TCP4 " + address + " 127.0.0.1 50000 143\nS: * OK");
            client.send("a LOGIN " + user + " \"" + password + "\"\r\n");
            return client.reply();
        }
    }

    @Test
    void offersTheMechanismsThatWorkThroughAnMta() {
        assertEquals(
                List.of(
                        "VERSION\t1\t2",
                        "MECH\tPLAIN\tplaintext",
                        "MECH\tLOGIN\tplaintext",
                        "MECH\tSCRAM-SHA-256\tmutual-auth"),
                mta.handshake().subList(0, 4));
        assertTrue(mta.handshake().get(4).startsWith("SPID\t"));
    }

    @Test
    void returnsTheMainNameAndTheSameFailureForAllWrongCredentials() throws IOException {
        assertEquals("OK\t1\tuser=" + ADA, mta.ask(plain(1, HOME, "Ada", PASSWORD)));
        assertEquals("FAIL\t2\tuser=ada", mta.ask(plain(2, HOME, "ada", "wrong")));
        assertEquals("FAIL\t3\tuser=nobody", mta.ask(plain(3, HOME, "nobody", PASSWORD)));
    }

    @Test
    void servesAUnixSocket() throws IOException {
        try (var local = new AuthClient(UnixDomainSocketAddress.of(data.resolve("auth")), 0)) {
            assertEquals("OK\t1\tuser=" + ADA, local.ask(plain(1, HOME, ADA, PASSWORD)));
        }
    }

    /** Exim sends an empty initial response if there is none. */
    @Test
    void interleavesExchanges() throws IOException {
        assertEquals("Username:", challenge(mta.ask("AUTH\t1\tLOGIN\tservice=smtp\tresp=\n")));
        assertEquals("CONT\t2\t", mta.ask("AUTH\t2\tplain\tservice=smtp\n"));
        assertEquals("Password:", challenge(mta.respond(1, ADA)));
        assertEquals("OK\t2\tuser=" + ADA, mta.respond(2, "\0ada\0" + PASSWORD));
        assertEquals("OK\t1\tuser=" + ADA, mta.respond(1, PASSWORD));
    }

    @ParameterizedTest
    @ValueSource(strings = {PASSWORD, "wrong"})
    void provesPasswordsByScram(String password) throws IOException {
        var scram = new ScramClient(ADA, password, "nonce");
        String first =
                mta.ask(
                        "AUTH\t1\tSCRAM-SHA-256\tservice=smtp\trip=::1\tresp="
                                + base64(scram.firstMessage())
                                + "\n");
        String last = mta.respond(1, scram.finalMessage(challenge(first)));

        if (password.equals(PASSWORD)) {
            assertTrue(scram.accepts(challenge(last)));
            assertEquals("OK\t1\tuser=" + ADA, mta.respond(1, ""));
        } else {
            assertEquals("FAIL\t1\tuser=" + ADA, last);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "FULL, true, true",
        "NO_SEND, true, false",
        "READ_ONLY, true, false",
        "SEND_ONLY, false, true"
    })
    void appPasswordsHaveTheirRights(Access access, boolean opens, boolean sends)
            throws IOException {
        var terms = new AppPassword.Terms(access.name(), Optional.empty(), List.of(), access);
        String secret = addAppPassword(terms);

        assertEquals(sends, mta.ask(plain(1, HOME, ADA, secret)).startsWith("OK"));
        assertEquals(opens, imap(HOME, ADA, secret).startsWith("a OK"));
        eventually(() ->
                operations().run(new ListAppPasswords(new LoginName(ADA))).passwords().stream()
                        .anyMatch(it ->
                                it.name().equals(terms.name())
                                        && it.access() == access
                                        && it.used().isPresent()));
    }

    private OperationsClient operations() {
        return new OperationsClient(administration.channel());
    }

    private String addAppPassword(AppPassword.Terms terms) {
        return TextForms.format(
                operations()
                        .run(AddAppPassword.of(new LoginName(ADA), terms, Optional.empty()))
                        .password());
    }

    @Test
    void theNetworkOfAnAppPasswordIsThatOfTheClient() throws IOException {
        var terms =
                new AppPassword.Terms(
                        "office",
                        Optional.empty(),
                        List.of(Network.parse("192.0.2.0/24"), Network.parse("127.0.0.0/8")),
                        Access.SEND_ONLY);
        String secret = addAppPassword(terms);

        assertEquals("OK\t1\tuser=" + ADA, mta.ask(plain(1, "192.0.2.9", ADA, secret)));
        assertEquals("FAIL\t2\tuser=" + ADA, mta.ask(plain(2, "198.51.100.9", ADA, secret)));
        assertEquals("FAIL\t3\tuser=" + ADA, mta.ask(plain(3, "unknown", ADA, secret)));
    }

    @Test
    void recordsLoginsAsForSending() throws IOException, InterruptedException {
        LoginName user = add("grace@example.org");
        var log = new LoggedLines("TEXT");
        log.listen();
        try {
            mta.ask(plain(1, "203.0.113.1", user.value(), "wrong"));
            mta.ask(plain(2, "203.0.113.1", user.value(), PASSWORD));
            log.await(
                    "audit Login failed source.ip=\"203.0.113.1\"",
                    "network.protocol=\"smtp\"",
                    "Wrong password");
            log.await(
                    "audit Login succeeded source.ip=\"203.0.113.1\"",
                    "network.protocol=\"smtp\"",
                    user.value());
            assertEquals(List.of(), log.containing(PASSWORD));
        } finally {
            log.leave();
        }

        eventually(() -> operations().run(new ListLogins(user)).logins().size() == 2);
        for (var it : operations().run(new ListLogins(user)).logins()) {
            assertEquals(
                    List.of("203.0.113.1", "PLAIN", "TLS", "", true),
                    List.of(it.address(), it.mechanism(), it.tls(), it.program(), it.sending()));
        }
    }

    @Test
    void wrongPasswordsOfImapDelayOnlyTheirOwnLogin() throws IOException {
        String user = add("alan@example.org").value();
        assertTrue(imap("203.0.113.2", user, "first").contains("AUTHENTICATIONFAILED"));
        assertEquals("FAIL\t1\tuser=" + user, mta.ask(plain(1, "203.0.113.2", user, "second")));

        double before = delays();
        mta.send(plain(2, "203.0.113.2", user, "third"));
        eventually(() -> delays() > before);

        assertEquals("OK\t3\tuser=" + user, mta.ask(plain(3, "198.51.100.2", user, PASSWORD)));
    }

    private static double delays() {
        return server.meters().counter("lmtp_login_delays_total").count();
    }

    @Test
    void aThousandWrongPasswordsAreHeldBackAndTheUserIsNot() throws IOException {
        String user = add("edsger@example.org").value();
        assertEquals("OK\t0\tuser=" + user, mta.ask(plain(0, "198.51.100.3", user, PASSWORD)));
        double before = delays();
        mta.send(
                IntStream.range(1, 1001)
                        .mapToObj(it -> plain(it, "203.0.113.3", user, "guess " + it))
                        .collect(Collectors.joining()));

        // At most ten attempts are in progress, so all others have a reply.
        List<String> replies = Stream.generate(mta::reply).limit(990).toList();
        long rejected =
                replies.stream()
                        .filter(it ->
                                it.endsWith(
                                        "code=temp_fail\treason=Too many login attempts; try again later"))
                        .count();
        assertTrue(rejected >= 970, "rejected: " + rejected);
        eventually(() -> delays() > before);

        mta.send(plain(1001, "198.51.100.3", user, PASSWORD));
        assertEquals(
                "OK\t1001\tuser=" + user,
                Stream.generate(mta::reply)
                        .filter(it -> !it.matches("FAIL\t(\\d{1,3}|1000)\t.*"))
                        .findFirst()
                        .orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada\tuser=ada", "ada\nOK\t1\tuser=ada", "ada\r", "ada\1t", ""})
    void namesWithTabsAndLineEndsAreUnknown(String user) throws IOException {
        assertEquals("FAIL\t1", mta.ask(plain(1, HOME, user, PASSWORD)));
        assertEquals(
                "FAIL\t2",
                mta.ask(plain(2, "203.0.114." + (user.hashCode() & 0xFF), user, PASSWORD)));
        assertServes();
    }

    @ParameterizedTest
    @CsvSource({
        "AUTH|1, Unsupported authentication mechanism",
        "AUTH|1|EXTERNAL|service=smtp, Unsupported authentication mechanism",
        "AUTH|1|PLAIN|resp=a*b, Invalid base64 data",
        "CONT|1|YQ==, No such login"
    })
    void refusesMalformedRequests(String line, String reason) throws IOException {
        assertEquals("FAIL\t1\treason=" + reason, mta.ask(line.replace('|', '\t') + "\n"));
        assertServes();
    }

    @Test
    void ignoresLinesWithoutAnIdAndWhatFollowsTheResponse() throws IOException {
        mta.send("\nAUTH\nAUTH\tx\tPLAIN\nUSER\t1\tada\n");
        assertEquals(
                "OK\t1\tuser=" + ADA,
                mta.ask(plain(1, HOME, ADA, PASSWORD).replace("\n", "\tresp=x\r\n")));
    }

    @Test
    void refusesLongLines() throws IOException {
        String tooLong = "A".repeat(QuestionLimits.AUTH_LINE);
        assertEquals(
                "FAIL\t1\treason=The line is too long",
                mta.ask("AUTH\t1\tPLAIN\tresp=" + tooLong + "\n"));
        assertEquals("CONT\t2\t", mta.ask("AUTH\t2\tPLAIN\n"));
        assertEquals("FAIL\t2\treason=The line is too long", mta.ask("CONT\t2\t" + tooLong + "\n"));
        assertServes();
    }

    @Test
    void halfARequestIsNotChecked() throws IOException {
        try (var other = new AuthClient(server.auth().orElseThrow(), 2)) {
            other.send(plain(1, HOME, ADA, PASSWORD) + plain(2, HOME, ADA, PASSWORD).strip());
            assertServes();
            other.finish();

            assertEquals("OK\t1\tuser=" + ADA, other.reply());
            assertEquals(AuthClient.CLOSED, other.reply());
        }
    }

    @Test
    void forgetsTheOldestExchangeThatItsClientHasLeft() throws IOException {
        int kept = QuestionLimits.WAITING / QuestionLimits.LOGIN_OCTETS;
        for (int id = 0; id <= kept; id++) {
            assertEquals("CONT\t" + id + "\t", mta.ask("AUTH\t" + id + "\tPLAIN\n"));
        }
        mta.send("CANCEL\t2\n");

        assertEquals("FAIL\t0\treason=No such login", mta.respond(0, "\0ada\0" + PASSWORD));
        assertEquals("OK\t1\tuser=" + ADA, mta.respond(1, "\0ada\0" + PASSWORD));
        assertEquals("FAIL\t2\treason=No such login", mta.respond(2, "\0ada\0" + PASSWORD));
    }

    /** Attempts with the same password wait together, however many they are. */
    @Test
    void boundsTheLoginsOfAConnection() throws IOException {
        String user = add("barbara@example.org").value();
        mta.ask(plain(1, "203.0.113.5", user, "first"));
        mta.ask(plain(2, "203.0.113.5", user, "second"));
        mta.send(plain(3, "203.0.113.5", user, "third").repeat(QuestionLimits.LOGINS));

        assertEquals(
                "FAIL\t4\ttemp\tcode=temp_fail\treason=Try again later",
                mta.ask(plain(4, HOME, ADA, PASSWORD)));
    }

    @Test
    void disconnectsAnotherVersion() throws IOException {
        assertEquals(AuthClient.CLOSED, mta.ask("VERSION\t2\t0\n"));
    }
}
