package io.culver.standalone.whole;

import static io.culver.standalone.whole.PostfixPage.ADA;
import static io.culver.standalone.whole.PostfixPage.PASSWORD;
import static io.culver.standalone.whole.PostfixPage.subjects;
import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.culver.imap.ImapFrontend;
import io.culver.model.LoginName;
import io.culver.model.login.AppPassword;
import io.culver.model.login.AppPassword.Access;
import io.culver.node.admin.login.AddAppPassword;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ScramClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Postfix;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Users send mail through a real Postfix. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class SendingIT {
    private static final String ISSUER = "company";
    private static final String HOME = "127.0.0.1";

    /** Exit codes of swaks. */
    private static final int RECIPIENT_REFUSED = 24;

    private static final int LOGIN_FAILED = 28;

    private final List<AutoCloseable> started = new ArrayList<>();
    private PostfixPage page;
    private MockOAuth2Server provider;
    private SmtpSink outside;
    private Postfix postfix;
    private CulverServer culver;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException, InterruptedException {
        page = new PostfixPage(folder);
        var token = new DefaultOAuth2TokenCallback(ISSUER, "nobody", "JWT", List.of("culver"));
        provider =
                new MockOAuth2Server(
                        new OAuth2Config(
                                true,
                                null,
                                null,
                                false,
                                new OAuth2TokenProvider(),
                                Set.of(token),
                                new NettyWrapper()));
        provider.start();
        started.add(provider::shutdown);
        // The first request takes seconds on a busy machine, and logins do not wait that long.
        provider.wellKnownUrl(ISSUER).url().openStream().close();
        provider.jwksUrl(ISSUER).url().openStream().close();
        outside = new SmtpSink(0);
        started.add(outside);
        postfix = page.startPostfix(outside);
        started.add(postfix);
        culver = startCulver();
        started.add(() -> culver.close());
        page.addAccount(ADA);
        postfix.connect().close();
    }

    /** Names without an account need an LDAP directory, which is away. */
    private CulverServer startCulver() throws IOException {
        return page.startCulver(
                postfix,
                Map.of(
                        "culver.login.mechanisms",
                        "PLAIN, SCRAM-SHA-256, OAUTHBEARER, XOAUTH2",
                        "culver.limits.trusted-networks",
                        HOME,
                        "culver.oidc.issuer",
                        provider.issuerUrl(ISSUER).toString(),
                        "culver.oidc.audience",
                        "culver",
                        "culver.oidc.user-claim",
                        "sub",
                        "culver.ldap.servers",
                        "ldap://127.0.0.1:" + ReservedPort.next(),
                        "culver.ldap.start-tls",
                        false,
                        "culver.ldap.base",
                        "dc=example,dc=org"));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    private String swaks(int exit, String password, String options)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Programs.require("swaks"),
                                "--server",
                                HOME,
                                "--auth-user",
                                ADA,
                                "--auth-password",
                                password));
        command.addAll(
                List.of(("--timeout 120 --helo client.example.org " + options).split(" ", -1)));
        return Programs.run(exit, "", command);
    }

    private String startTls(String sender) {
        return "--port " + page.submission + " --tls --from " + sender + " --to bob@example.net";
    }

    private String appPassword(Access access) {
        try (var client = AdministrationClient.open(page.data())) {
            var terms = new AppPassword.Terms(access.name(), Optional.empty(), List.of(), access);
            return TextForms.format(
                    new OperationsClient(client.channel())
                            .run(AddAppPassword.of(new LoginName(ADA), terms, Optional.empty()))
                            .password());
        }
    }

    @Test
    void swaksSendsWithThePasswordAndAnAppPassword() throws IOException, InterruptedException {
        swaks(0, PASSWORD, startTls("ada+news@example.org") + " --auth PLAIN");
        swaks(
                0,
                appPassword(Access.SEND_ONLY),
                "--port "
                        + page.submissions
                        + " --tls-on-connect --auth LOGIN --from "
                        + ADA
                        + " --to sales@example.org --h-Subject offer");

        eventually(() -> outside.accepted().size() == 2 && subjects(culver).contains("offer"));
    }

    @Test
    void refusesWrongPasswordsAndOtherSenders() throws IOException, InterruptedException {
        page.addAccount("grace@example.org");

        assertTrue(swaks(LOGIN_FAILED, "wrong", startTls(ADA)).contains("535 5.7.8"));
        assertTrue(
                swaks(LOGIN_FAILED, appPassword(Access.READ_ONLY), startTls(ADA))
                        .contains("535 5.7.8"));
        assertTrue(
                swaks(RECIPIENT_REFUSED, PASSWORD, startTls("grace@example.org"))
                        .contains("not owned by user"));
        assertTrue(
                swaks(RECIPIENT_REFUSED, PASSWORD, startTls("eve@example.com"))
                        .contains("not owned by user"));
    }

    /**
     * Swaks has no mechanism for tokens. Tokens with many groups are longer than Postfix' usual
     * lines.
     */
    @Test
    void curlSendsWithAToken() throws IOException, InterruptedException {
        String token =
                provider.issueToken(ISSUER, ADA, "culver", Map.of("groups", "x".repeat(3000)), 3600)
                        .serialize();
        for (String mechanism : List.of("OAUTHBEARER", "XOAUTH2")) {
            String options =
                    "-sSkv --ssl-reqd --user %1$s: --oauth2-bearer %2$s --login-options AUTH=%3$s --mail-from %1$s --mail-rcpt %1$s -T - smtp://127.0.0.1:%4$s"
                            .formatted(ADA, token, mechanism, page.submission);
            Programs.run(
                    0,
                    "Subject: " + mechanism + "\r\n\r\n",
                    List.of((Programs.require("curl") + " " + options).split(" ", -1)));

            eventually(() -> subjects(culver).contains(mechanism));
        }
        try (LmtpClient client = connect(HOME)) {
            client.play(
                    "C: AUTH XOAUTH2 "
                            + base64("user=" + ADA + "\1auth=Bearer wrong\1\1")
                            + "\nS: 334 eyJ\nC:\nS: 535");
            client.play(
                    "C: AUTH XOAUTH2 "
                            + base64("user=" + ADA + "\1auth=Bearer " + token + "\1\1")
                            + "\nS: 235");
        }
    }

    @Test
    void passesScramOn() throws IOException {
        var scram = new ScramClient(ADA, PASSWORD, "nonce");
        try (LmtpClient client = connect(HOME)) {
            client.play("C: AUTH LOGIN\nS: 334\nC: *\nS: 501");
            client.send("AUTH SCRAM-SHA-256 " + base64(scram.firstMessage()) + "\r\n");
            client.send(base64(scram.finalMessage(challenge(client))) + "\r\n");
            assertTrue(scram.accepts(challenge(client)));
            client.play("C:\nS: 235");
        }
    }

    @Test
    void anOutageIsNoWrongPasswordAndFailsNoLaterLogin() throws IOException {
        try (LmtpClient first = connect(HOME);
                LmtpClient second = connect(HOME)) {
            first.play("C: " + plain("ldap-user@example.org", PASSWORD) + "\nS: 454");
            first.play("C: " + plain(ADA, PASSWORD) + "\nS: 235");

            culver.close();
            try (LmtpClient stranger = postfix.connect()) {
                stranger.play("C: MAIL FROM:<>\nS: 250\nC: RCPT TO:<" + ADA + ">\nS: 451");
            } finally {
                culver = startCulver();
            }
            second.play("C: " + plain(ADA, PASSWORD) + "\nS: 235");
        }
    }

    @Test
    @Proof
    void aThousandWrongPasswordsAreHeldBackAndTheUserIsNot() throws Exception {
        String user = "alan@example.org";
        page.addAccount(user);
        var guesses = new AtomicInteger();
        Queue<String> replies = new ConcurrentLinkedQueue<>();
        Callable<Boolean> guesser =
                () -> {
                    for (int guess = guesses.incrementAndGet();
                            guess <= 1000;
                            guess = guesses.incrementAndGet()) {
                        try (LmtpClient client = connect("127.0.1.1")) {
                            client.send(plain(user, "guess " + guess) + "\r\n");
                            replies.add(client.reply());
                        }
                    }
                    return true;
                };
        List<Long> waits = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> guessers =
                    Stream.generate(() -> threads.submit(guesser)).limit(20).toList();
            for (int round = 1; round < 10; round++) {
                int due = 100 * round;
                eventually(() -> replies.size() >= due);
                try (LmtpClient client = connect("127.0.2.1")) {
                    long began = System.nanoTime();
                    client.play("C: " + plain(user, PASSWORD) + "\nS: 235");
                    waits.add((System.nanoTime() - began) / 1_000_000);
                }
            }
            for (Future<Boolean> each : guessers) {
                assertTrue(each.get());
            }
        }

        long rejected =
                replies.stream().filter(it -> it.contains("Too many login attempts")).count();
        System.out.println(
                "  rejected without a check: " + rejected + "; the user waited, ms: " + waits);
        assertTrue(rejected > 900, "rejected: " + rejected);
    }

    @Test
    @Proof
    void thunderbirdSends() throws IOException, InterruptedException {
        ImapFrontend imap = culver.frontend().orElseThrow();
        var runner =
                new ProcessBuilder(
                        "src/test/clients/run",
                        "--port=" + imap.address().orElseThrow().getPort(),
                        "--tls-port=" + imap.tlsAddress().orElseThrow().getPort(),
                        "--user=" + ADA,
                        "--password=" + PASSWORD,
                        "--issuer=" + provider.issuerUrl(ISSUER),
                        "thunderbird_sending");
        runner.environment().put("SMTP_PORT", String.valueOf(page.submission));
        runner.environment().put("SMTP_APP_PASSWORD", appPassword(Access.FULL));
        Process process = runner.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assumeFalse(output.contains("SKIP"), output);
        assertEquals(0, process.waitFor(), output);
        System.out.print(output);
    }

    /** Connects to the port for STARTTLS from an address of loopback, and begins TLS. */
    private LmtpClient connect(String from) throws IOException {
        var client =
                new LmtpClient(
                        new Socket(
                                InetAddress.ofLiteral(HOME),
                                page.submission,
                                InetAddress.ofLiteral(from),
                                0));
        client.play("S: 220\nC: STARTTLS\nS: 220");
        client.encrypt();
        client.send("EHLO client.example.org\r\n");
        while (client.reply().startsWith("250-")) {}
        return client;
    }

    private static String plain(String user, String password) {
        return "AUTH PLAIN " + base64("\0" + user + "\0" + password);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    private static String challenge(LmtpClient client) throws IOException {
        return new String(
                Base64.getDecoder().decode(client.reply().replaceFirst("^334 ", "")), UTF_8);
    }
}
