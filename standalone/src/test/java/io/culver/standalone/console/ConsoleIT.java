package io.culver.standalone.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.culver.http.console.page.Pages;
import io.culver.imap.ImapFrontend;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.SelfSignedCertificate;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console of one server on Cassandra. {@code src/test/clients/console} drives Chromium and
 * Thunderbird; with {@code -Dconsole.pictures=true} it writes the manual's pictures.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Proof
class ConsoleIT {
    private static final int SKIPPED = 77;
    private static final long MINUTES_MAX = 25;

    /** Another site than the console's. */
    private final String issuer = "http://127.0.0.1:" + ReservedPort.next();

    private Path folder;
    private ServerSocket relay;
    private CulverServer server;
    private Office office;
    private SelfSignedCertificate certificate;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        var clock = new LateClock();
        clock.lag(Office.AGE);
        certificate = SelfSignedCertificate.in(folder, clock.instant());
        relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Map<String, Object> settings = new HashMap<>(StoreKeys.cassandra("console"));
        settings.put("culver.data", folder.resolve("data").toString());
        settings.put("culver.imap.port", 0);
        settings.put("culver.imap.tls-port", 0);
        settings.put("culver.imap.insecure-plaintext-login", true);
        settings.put("culver.imap.certificate", certificate.certificate().toString());
        settings.put("culver.imap.key", certificate.key().toString());
        settings.put("culver.http.enabled", true);
        int port = ReservedPort.next();
        settings.put("culver.http.port", port);
        settings.put("culver.http.private-targets", "127.0.0.1, ::1");
        settings.put("culver.lmtp.enabled", true);
        settings.put("culver.lmtp.port", 0);
        settings.put("culver.console.address", "https://localhost:" + port);
        settings.put("culver.console.notice-from", 0);
        settings.put("culver.console.client-id", "console");
        settings.put(
                "culver.console.client-secret-file",
                Files.writeString(folder.resolve("secret"), Office.PASSWORD).toString());
        settings.put("culver.setup.imap", "imaps://imap.example.org");
        settings.put("culver.setup.submission", "smtps://smtp.example.org");
        settings.put("culver.oidc.issuer", issuer);
        settings.put("culver.oidc.audience", "culver");
        settings.put("culver.lmtp.relay", "localhost:" + relay.getLocalPort());
        server = CulverServer.start(Settings.of(settings), clock);
        office = new Office(server, clock);
        office.fill();
    }

    @AfterAll
    void stop() throws IOException {
        server.close();
        relay.close();
    }

    @Test
    void worksInChromium() throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        var trial =
                new ProcessBuilder("python3", "-B", "-m", "console")
                        .directory(new File("src/test/clients"))
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        trial.environment().putAll(environment());
        Process browser = trial.start();
        try {
            boolean hasEnded = browser.waitFor(MINUTES_MAX, TimeUnit.MINUTES);
            String printed = Files.readString(output);
            System.out.println(printed);
            assertTrue(hasEnded, printed);
            assumeFalse(browser.exitValue() == SKIPPED, printed);
            assertEquals(0, browser.exitValue(), printed);
        } finally {
            browser.descendants().forEach(ProcessHandle::destroyForcibly);
            browser.destroyForcibly();
        }
    }

    private Map<String, String> environment() throws IOException {
        Path axe = folder.resolve("axe.js");
        try (InputStream script = ConsoleIT.class.getResourceAsStream("/axe.min.js")) {
            Files.copy(Objects.requireNonNull(script), axe);
        }
        ImapFrontend imap = server.frontend().orElseThrow();
        Path scratch = Path.of("target/clients").toAbsolutePath();
        Path pictures =
                Boolean.getBoolean("console.pictures")
                        ? Path.of("../docs/images/console")
                        : scratch.resolve("console/pictures");
        Map<String, String> variables = new HashMap<>(office.secrets());
        variables.put("CLIENTS_SCRATCH", scratch.toString());
        variables.put("IMAP_HOST", "localhost");
        variables.put("IMAP_PORT", String.valueOf(imap.address().orElseThrow().getPort()));
        variables.put("IMAP_TLS_PORT", String.valueOf(imap.tlsAddress().orElseThrow().getPort()));
        variables.put("IMAP_USER", Office.ADA.value());
        variables.put("IMAP_CERTIFICATE", certificate.certificate().toString());
        variables.put("CONSOLE_KEY", certificate.key().toString());
        variables.put("CONSOLE_PORT", String.valueOf(server.http().orElseThrow().getPort()));
        variables.put("CONSOLE_PASSWORD", Office.PASSWORD);
        variables.put("CONSOLE_ISSUER", issuer);
        variables.put("CONSOLE_AXE", axe.toString());
        variables.put("CONSOLE_PICTURES", pictures.toAbsolutePath().toString());
        variables.put(
                "CONSOLE_ROUTES",
                Pages.ALL.stream()
                        .map(it -> it.method() + " " + it.path())
                        .collect(Collectors.joining(",")));
        return variables;
    }
}
