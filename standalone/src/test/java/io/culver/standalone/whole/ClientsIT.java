package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.culver.standalone.Culver;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Real mail clients against a running server. Scripts in {@code src/test/clients} drive them;
 * clients that are not installed are skipped.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(1) // takes longest
@Proof
class ClientsIT {
    private static final Path SCRIPTS = Path.of("src/test/clients").toAbsolutePath();
    private static final long MINUTES_MAX = 4;
    private static final int SKIPPED = 77;
    private static final String ISSUER = "company";
    private static final String COLLEAGUE = "bob";
    private static final String SHARED_ACCOUNT = "info@example.org";

    @TempDir private static Path folder;
    private static MockOAuth2Server provider;
    private static CulverProcess culver;
    private static int port;
    private static int tlsPort;
    private static int pop3Port;
    private static int pop3TlsPort;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        port = CulverProcess.freePort();
        tlsPort = CulverProcess.freePort();
        pop3Port = CulverProcess.freePort();
        pop3TlsPort = CulverProcess.freePort();
        provider = new MockOAuth2Server(providerConfig());
        provider.start();
        Path config = folder.resolve("culver.yml");
        Files.writeString(
                config,
                "culver: {oidc: {issuer: \"%s\", audience: culver, user-claim: sub}}"
                        .formatted(provider.issuerUrl(ISSUER)));
        SelfSignedCertificate certificate = SelfSignedCertificate.in(folder, Instant.now());
        culver =
                CulverProcess.start(
                        "serve",
                        "--config=" + config,
                        "--data=" + folder.resolve("data"),
                        "--port=" + port,
                        "--tls-port=" + tlsPort,
                        "--pop3-port=" + pop3Port,
                        "--pop3-tls-port=" + pop3TlsPort,
                        "--certificate=" + certificate.certificate(),
                        "--key=" + certificate.key(),
                        "--account=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD);
        addAccount(COLLEAGUE);
        addAccount(SHARED_ACCOUNT);
        administer("account", "disable", SHARED_ACCOUNT);
        administer("account", "shared", SHARED_ACCOUNT, "on");
        share(CulverProcess.ACCOUNT);
        share(COLLEAGUE);
    }

    private static void addAccount(String login) {
        administer("account", "add", login, "--password=" + CulverProcess.PASSWORD);
    }

    private static void share(String user) {
        administer(
                "mailbox", "share", SHARED_ACCOUNT, "INBOX", "--with=" + user, "--rights=lrswite");
    }

    private static void administer(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--data=" + folder.resolve("data"));
        assertEquals(0, Culver.run(arguments.toArray(String[]::new)), culver::output);
    }

    /** The provider's login page asks for a name. All tokens are for Culver. */
    private static OAuth2Config providerConfig() {
        var token = new DefaultOAuth2TokenCallback(ISSUER, "nobody", "JWT", List.of("culver"));
        return new OAuth2Config(
                true,
                null,
                null,
                false,
                new OAuth2TokenProvider(),
                Set.of(token),
                new NettyWrapper());
    }

    @AfterAll
    static void stop() {
        culver.close();
        provider.shutdown();
    }

    /** One test for each client. The last test checks that the server has logged no warnings. */
    @TestFactory
    @Execution(ExecutionMode.SAME_THREAD)
    List<DynamicTest> everyClientPasses() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String client : clients()) {
            tests.add(dynamicTest(client, () -> run(client)));
        }
        tests.add(dynamicTest("no warning in the server's log", ClientsIT::assertNoWarnings));
        return tests;
    }

    private static List<String> clients() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".py"))
                    .map(name -> name.substring(0, name.length() - ".py".length()))
                    .sorted()
                    .toList();
        }
    }

    private static void run(String client) throws IOException, InterruptedException {
        assumeTrue(isInstalled("python3"), "the scripts need python3, which is not installed");
        Path log = folder.resolve(client + ".log");
        var runner =
                new ProcessBuilder(
                        SCRIPTS.resolve("run").toString(),
                        "--port=" + port,
                        "--tls-port=" + tlsPort,
                        "--pop3-port=" + pop3Port,
                        "--pop3-tls-port=" + pop3TlsPort,
                        "--user=" + CulverProcess.ACCOUNT,
                        "--password=" + CulverProcess.PASSWORD,
                        "--issuer=" + provider.issuerUrl(ISSUER),
                        "--colleague=" + COLLEAGUE,
                        "--shared=Shared/" + SHARED_ACCOUNT + "/INBOX",
                        // Even a skipped trial empties its folder, which another proof may use.
                        "--scratch=target/clients/all",
                        client);
        runner.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = runner.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        boolean hasEnded = process.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        List<String> output = Files.readAllLines(log);
        int code = hasEnded ? process.exitValue() : -1;
        if (code == SKIPPED) {
            abort(output.getLast());
        } else if (code != 0) {
            fail(String.join("\n", output));
        }
        assertEquals("PASS " + client, output.getLast().replaceFirst(":.*", ""));
        System.out.println(String.join("\n", output));
    }

    private static void assertNoWarnings() {
        List<String> warnings =
                culver.output()
                        .lines()
                        .filter(line -> line.matches("\\S+ (WARN|ERROR) .*"))
                        .toList();
        // The server has no credential-keys, and must say so.
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.getFirst().contains("set culver.mailbox.credential-keys"),
                warnings::toString);
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
    }
}
