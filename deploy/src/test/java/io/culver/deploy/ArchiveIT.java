package io.culver.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The archive on a machine that has nothing else: neither Java nor any program on the path. */
class ArchiveIT {
    private static final Pattern TLS_PORT = Pattern.compile("port (\\d+) with TLS");
    private static final Pattern VERSION =
            Pattern.compile(
                    "(\\d+\\.\\d+\\.\\d+) \\(commit (\\p{XDigit}{8,}(?:-dirty)?|unknown)\\)");
    private static final Duration POLL = Duration.ofSeconds(1);

    @TempDir private Path folder;

    @Test
    void servesMailAtTheFirstCommand() throws IOException, InterruptedException {
        servesMail(unpacked(), () -> {});
    }

    @Test
    @Proof
    @Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void startsFasterAfterATrainingRun() throws IOException, InterruptedException {
        Path home = unpacked();
        Path app = home.resolve("app");
        servesMail(
                home,
                () -> {
                    assertFalse(has(app, ".aot"), "the server has waited for the record");
                    while (!has(app, ".aot") || has(app, ".aot.training")) {
                        LockSupport.parkNanos(POLL.toNanos());
                    }
                });
        assertTrue(Files.size(only(app, "culver-*.aot")) > 0);
        assertTrue(Files.size(only(app, "culver-*.aot.commands")) > 0);
        servesMail(home, () -> {});
    }

    private static boolean has(Path folder, String ending) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.anyMatch(it -> it.toString().endsWith(ending));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void bothPackagesCarryTheNoticesOfWhatTheyContain() throws IOException, InterruptedException {
        String notices = Files.readString(unpacked().resolve("THIRD-PARTY-NOTICES.txt"));
        List.of(
                        "Frank Denis", // libsodium
                        "INRIA", // ASM
                        "Yann Collet", // Zstandard
                        "Julian R Seward", // bzip2, in RocksDB
                        "LICENSE.boringssl.txt",
                        "The Bootstrap Authors",
                        "Eclipse Public License - v 2.0",
                        "java.base/ASSEMBLY_EXCEPTION")
                .forEach(it -> assertTrue(notices.contains(it), it));

        Path debian = only(Path.of("target"), "culver_*_amd64.deb");
        String files = output("dpkg-deb", "--contents", debian.toString());
        assertTrue(files.contains("/usr/share/doc/culver/THIRD-PARTY-NOTICES.txt"));
    }

    @Test
    void bothPackagesNameNumberAndCommit() throws IOException, InterruptedException {
        Path home = unpacked();
        String version = Files.readString(home.resolve("VERSION")).strip();
        Matcher parts = VERSION.matcher(version);
        assertTrue(parts.matches(), version);
        assertEquals(Files.exists(Path.of("../.git")), !parts.group(2).equals("unknown"), version);
        assertEquals("culver " + version, output(home + "/bin/culver", "--version").strip());

        Path debian = only(Path.of("target"), "culver_" + parts.group(1) + "_amd64.deb");
        String control = output("dpkg-deb", "--field", debian.toString());
        assertTrue(control.contains("Built from commit " + parts.group(2) + "."), control);
    }

    private static String output(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private Path unpacked() throws IOException, InterruptedException {
        Path archive = only(Path.of("target"), "culver-*-linux-x64.tar.gz");
        assertEquals(
                0,
                new ProcessBuilder("tar", "-xf", archive.toString(), "-C", folder.toString())
                        .inheritIO()
                        .start()
                        .waitFor());
        return only(folder, "culver-*");
    }

    private static Path only(Path folder, String pattern) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, pattern)) {
            files.forEach(found::add);
        }
        assertEquals(1, found.size(), found::toString);
        return found.getFirst().toAbsolutePath();
    }

    private void servesMail(Path home, Runnable beforeItStops)
            throws IOException, InterruptedException {
        var command =
                new ProcessBuilder(
                        home.resolve("bin/culver").toString(),
                        "demo",
                        "--data=" + folder.resolve("data"),
                        "--port=0",
                        "--tls-port=0",
                        "--password=secret");
        command.environment().clear();
        // Empty files hide the system's libsodium.
        for (String library : List.of("libsodium.so", "libsodium.so.23", "libsodium.so.26")) {
            Files.writeString(folder.resolve(library), "");
        }
        command.environment().put("LD_LIBRARY_PATH", folder.toString());
        Process process = command.redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader()) {
            int port = 0;
            String line = output.readLine();
            while (line != null && !line.equals("ready")) {
                System.out.println(line);
                hangUp(process);
                Matcher matcher = TLS_PORT.matcher(line);
                port = matcher.find() ? Integer.parseInt(matcher.group(1)) : port;
                line = output.readLine();
            }
            assertEquals("ready", line);
            hangUp(process);
            var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            try (ImapClient client = ImapClient.connectTlsTrustingAll(server)) {
                client.read();
                client.login("demo", "secret").orThrow();
                assertTrue(
                        Files.readString(Path.of("/proc/" + process.pid() + "/maps"))
                                .contains("/app/native/libsodium.so"));
                client.command("SELECT INBOX").orThrow();
                assertTrue(
                        client.command("FETCH 1 BODY.PEEK[HEADER.FIELDS (SUBJECT)]")
                                .orThrow()
                                .untagged()
                                .toString()
                                .contains("Subject: "));
            }
            beforeItStops.run();
            process.destroy();
            assertEquals(143, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    /** Programs that renew certificates or rotate logs do so, at any time. */
    private static void hangUp(Process server) throws IOException, InterruptedException {
        var signal = new ProcessBuilder("kill", "-HUP", Long.toString(server.pid()));
        assertEquals(0, signal.start().waitFor());
    }
}
