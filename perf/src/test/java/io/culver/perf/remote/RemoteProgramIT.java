package io.culver.perf.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.perf.day.Login;
import io.culver.perf.server.Certificate;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Proof
class RemoteProgramIT {
    private static final String REAL_USER = "load0@example.org";
    private static final String SHORT_DAY =
            " --p99 60000 --messages 25 --warm-up 0 --rate 300 --seconds ";

    @TempDir static Path home;
    private static CulverServer server;
    private static AdministrationClient administration;
    private static String data;
    private static String addresses;
    private static String trusted;

    @TempDir Path out;

    private record Run(int status, String text) {
        Run expect(int expected, String... parts) {
            assertEquals(expected, status, text);
            for (String part : parts) {
                assertTrue(text.contains(part), text);
            }
            return this;
        }
    }

    @BeforeAll
    static void startServer() throws Exception {
        Certificate certificate = Certificate.make(home);
        int tlsPort = ReservedPort.next();
        server =
                CulverServer.start(
                        Settings.of(
                                Map.of(
                                        "culver.store",
                                        "embedded",
                                        "culver.data",
                                        home.resolve("data").toString(),
                                        "culver.imap.port",
                                        0,
                                        "culver.imap.tls-port",
                                        tlsPort,
                                        "culver.imap.certificate",
                                        certificate.chain().toString(),
                                        "culver.imap.key",
                                        certificate.key().toString(),
                                        "culver.lmtp.enabled",
                                        true,
                                        "culver.lmtp.port",
                                        0,
                                        "culver.search.attachments",
                                        false)));
        administration = AdministrationClient.open(home.resolve("data"));
        administration.addAccount(new LoginName(REAL_USER), Secret.of("correct horse"));
        data = " --data " + home.resolve("data");
        addresses =
                "--server 127.0.0.1:%s,imap://127.0.0.1:%s --lmtp 127.0.0.1:%s"
                        .formatted(
                                tlsPort,
                                server.frontend().orElseThrow().address().orElseThrow().getPort(),
                                server.lmtp().orElseThrow().address().getPort());
        trusted = addresses + " --name localhost --authority " + certificate.chain();
    }

    @AfterAll
    static void stopServer() {
        administration.close();
        server.close();
    }

    @AfterEach
    void leavesOnlyTheRealUser() {
        assertEquals(List.of(REAL_USER), administration.logins());
    }

    @Test
    void makesAccountsRunsTheDayAndReports() throws Exception {
        Run run =
                run(trusted + data + " --accounts 3" + SHORT_DAY + 1)
                        .expect(0, "passed", "| All planned commands", "removing accounts: 3");

        assertTrue(Files.readString(out.resolve("report.md")).contains("(times.svg)"));
        assertTrue(Files.readString(out.resolve("rates.svg")).contains("served"));
        assertFalse(Files.exists(out.resolve("accounts.key")));
        System.out.println(run.text());
    }

    @Test
    void raisesTheRateUntilItFails() throws Exception {
        run(trusted
                        + data
                        + " --accounts 3 --messages 25 --warm-up 0 --seconds 1 --rate 10 --raise 1000 --p99 5000")
                .expect(
                        0,
                        "10.0 commands a second: held",
                        "110.0 commands a second: ",
                        "FAILED",
                        "The highest rate that held: ");
    }

    @Test
    void mergesPartsAndFailsIfOneMetRefusals() throws Exception {
        String key = " --key " + out.resolve("key");
        run("--prepare --accounts 2" + data + key).expect(0);
        run("--prepare" + data + key).expect(2, "exists");
        Login second = RunKey.read(out.resolve("key")).login(1);
        Run passed = run(trusted + key + " --part 0/2" + SHORT_DAY + 1).expect(0);
        Run other = run(trusted + key + " --part 1/2" + SHORT_DAY + 1).expect(0);
        Path one = Files.writeString(out.resolve("0.log"), passed.text());
        Path two = Files.writeString(out.resolve("1.log"), other.text());

        Run merged =
                run("--p99 60000 --merge " + one + " " + two).expect(0, "part 0/2", "part 1/2");
        assertEquals(commands(passed) + commands(other), commands(merged));
        run("--merge " + one).expect(2, "results are missing");
        run("--merge " + one + " " + one + " " + two).expect(2, "given twice");

        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.startTlsTrustingAll();
            client.login(second.name(), second.password()).orThrow();
            client.command("RENAME Sent Elsewhere").orThrow();
        }
        Files.writeString(two, run(trusted + key + " --part 1/2" + SHORT_DAY + 1).expect(1).text());
        run("--merge " + one + " " + two).expect(1, "FAILED", "| REFUSED |", "STATUS: NO");
        run("--clean" + data + key).expect(0, "removing accounts: 2");
    }

    @Test
    void removesItsAccountsAfterSigterm() throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                RemoteProgram.class.getName()));
        command.addAll(arguments(trusted + data + " --accounts 2" + SHORT_DAY + 3600));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            assertTrue(lines.lines().anyMatch(line -> line.contains("measuring")));
            assertEquals(3, administration.logins().size());

            process.toHandle().destroy();

            assertTrue(lines.lines().anyMatch(line -> line.contains("stopped")));
            assertEquals(143, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void namesWhatIsWrong() throws Exception {
        run(addresses + data).expect(2, "TLS with 127.0.0.1:", "--authority");
        run(trusted.replace("--name localhost", "--name imap.example.org") + data)
                .expect(2, "imap.example.org");
        int closed = ReservedPort.next();
        run("--server 127.0.0.1:" + closed + " --lmtp 127.0.0.1:" + closed + data)
                .expect(2, "cannot connect to 127.0.0.1:" + closed);
        run(trusted + " --data " + out).expect(2, "no running Culver has the data directory");
        Files.copy(home.resolve("data/administration.port"), out.resolve("administration.port"));
        Files.writeString(out.resolve("administration.token"), "wrong");
        run(trusted + " --data " + out).expect(2, "cannot administer accounts", "token");
        var _ = RunKey.create(out.resolve("unused"), 1);
        run(trusted + " --key " + out.resolve("unused")).expect(2, "cannot log in as load0@load-");
        run("--clean" + data + " --key " + out.resolve("administration.token"))
                .expect(2, "is not the key of a load test");
        run(trusted).expect(2, "needs --data");
        run(trusted + data + " --seconds 0").expect(2, "--seconds takes a number from 1");
        run(trusted + data + " --colour").expect(2, "--colour");
        run(trusted + " --key none --part 2/2").expect(2, "--part takes I/N");
        run("--server http://127.0.0.1 --lmtp 127.0.0.1" + data).expect(2, "imaps://");
    }

    private static long commands(Run run) {
        String row =
                run.text()
                        .lines()
                        .filter(line -> line.startsWith("| All planned"))
                        .findFirst()
                        .orElseThrow();
        return Long.parseLong(row.split("\\|", -1)[2].strip().replace(",", ""));
    }

    private List<String> arguments(String line) {
        return List.of((line + " --out " + out).split(" "));
    }

    private Run run(String line) {
        var text = new ByteArrayOutputStream();
        var stream = new PrintStream(text, true, UTF_8);
        return new Run(RemoteProgram.run(arguments(line), stream, stream), text.toString(UTF_8));
    }
}
