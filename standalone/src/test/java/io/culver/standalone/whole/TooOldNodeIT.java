package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CertificateAuthority;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Processes of this version meet a mailbox node of an old one. Each node has a store of its own.
 */
@Proof
@Timeout(900)
class TooOldNodeIT {
    @TempDir private Path folder;

    private final int oldPort = CulverProcess.freePort();
    private final int newPort = CulverProcess.freePort();
    private final String refusal =
            "mailbox node 127.0.0.1:%s runs a version before 0.7".formatted(oldPort);
    private final List<CulverProcess> processes = new ArrayList<>();
    private boolean usesTls = true;

    @AfterEach
    void stop() throws InterruptedException {
        for (CulverProcess process : processes) {
            process.kill();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachRoleNamesTheNodeAndTheStep(boolean withTls) throws Exception {
        usesTls = withTls;
        var _ = startOld(EarlierVersion.tooOld());

        for (ProcessRole role : ProcessRole.values()) {
            CulverProcess process = launch(role);
            process.awaitOutput(refusal);
            process.awaitOutput("stop all such nodes, or upgrade the cluster to 0.7 first");
            if (role == ProcessRole.MAILBOX) {
                assertNotEquals(0, process.exit());
            }
            process.kill();
        }
    }

    @Test
    void noRoleTakesANodeOfTheLastReleaseForTooOld() throws Exception {
        CulverProcess earlier = startOld(EarlierVersion.last());

        for (ProcessRole role : ProcessRole.values()) {
            CulverProcess process = launch(role).awaitReady();
            assertFalse(process.output().contains("too old"), process::output);
            process.kill();
        }
        assertFalse(earlier.output().contains("Call refused"), earlier::output);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSilentNodeStopsNoStartAndChangesWaitOnceItAnswers(boolean withTls) throws Exception {
        usesTls = withTls;
        List<String> changes =
                List.of(
                        "account unpack src/test/past/c3b18df4/ada.culver",
                        "account alias bob@example.org @example.org",
                        "administrator add monitor --read-only",
                        "hold add order-17 bob@example.org");
        CulverProcess old = startOld(EarlierVersion.tooOld());
        old.pause();
        CulverProcess node = launch(ProcessRole.MAILBOX).awaitReady();
        assertHas("added", culver("account add bob@example.org --none"));
        CulverProcess frontEnd = launch(ProcessRole.FRONTEND_IMAP).awaitReady();

        old.resume();
        node.awaitOutput(refusal);
        frontEnd.awaitOutput(refusal);
        eventually(() -> culver("account enable bob@example.org").contains(refusal));
        changes.forEach(it -> assertHas(refusal, culver(it)));
        assertHas("bob@example.org", culver("account list"));
        assertHas("sound", culver("account verify bob@example.org"));
        eventually(() -> culver("cluster check").contains(oldPort + " (too old"));
        assertOnlyDirectReadsAreServed();

        old.kill();
        eventually(() -> culver(changes.getFirst()).contains("restored"));
        assertHas("added", culver(changes.get(1)));
    }

    /** The calls that are no operations. */
    private void assertOnlyDirectReadsAreServed() {
        try (var client = AdministrationClient.open(data("new-mailbox"))) {
            Executable add = () -> client.addAccount(new LoginName("eve"), Secret.of("secret"));
            assertHas(refusal, assertThrows(MailException.class, add).toString());
            assertDoesNotThrow(() -> client.findAccount(new LoginName("bob@example.org")));
        }
    }

    private CulverProcess startOld(EarlierVersion version)
            throws IOException, InterruptedException {
        String config = config("old", ProcessRole.MAILBOX, oldPort, "");
        processes.add(CulverProcess.startIn(version.checkout(), "serve", "--role=mailbox", config));
        return processes.getLast();
    }

    private CulverProcess launch(ProcessRole role) throws IOException {
        String ports =
                "  lmtp: {port: %s}\n  http: {port: %s}\n"
                        .formatted(CulverProcess.freePort(), CulverProcess.freePort());
        String config = config("new-" + role, role, newPort, ports);
        processes.add(CulverProcess.launch(List.of("-Xmx512m"), "serve", "--role=" + role, config));
        return processes.getLast();
    }

    private Path data(String name) {
        return folder.resolve(name).resolve("data");
    }

    private String config(String name, ProcessRole role, int port, String further)
            throws IOException {
        Path own = folder.resolve(name);
        CertificateAuthority.in(folder.resolve("authority"), Instant.now()).issue(own, role, "");
        String tls =
                "  services: {certificate: %1$s/certificate.pem, key: %1$s/key.pem, authority: %1$s/authority.pem}\n"
                        .formatted(own);
        String common =
                """
                culver:
                  store: memory
                  warm-up: false
                  data: "%1$s"
                  imap: {port: 0, insecure-plaintext-login: true}
                  mailbox: {port: %2$s, target: "127.0.0.1:%3$s,127.0.0.1:%4$s"}
                  search: {port: %5$s, target: "127.0.0.1:%5$s"}
                """
                        .formatted(data(name), port, oldPort, newPort, CulverProcess.freePort());
        return "--config="
                + Files.writeString(
                        own.resolve("culver.yml"), common + further + (usesTls ? tls : ""));
    }

    /** Runs a command at the new mailbox node, and returns its output or its error. */
    private String culver(String command) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        String[] words = (command + " --data=" + data("new-mailbox")).split(" ", -1);
        var _ =
                Culver.commandLine(words)
                        .setOut(writer)
                        .setErr(writer)
                        .setExecutionExceptionHandler((failure, _, _) -> {
                            writer.println(failure.getMessage());
                            return 1;
                        })
                        .execute(words);
        return output.toString();
    }

    private static void assertHas(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
