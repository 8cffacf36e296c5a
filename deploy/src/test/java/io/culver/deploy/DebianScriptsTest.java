package io.culver.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The scripts of the Debian package, in a directory of their own. Programs that would change this
 * machine only print their arguments.
 */
@Tag("slow")
class DebianScriptsTest {
    private static final String EXCEPTION =
            "etc/systemd/system/culver.service.d/00-open-socket.conf";

    @TempDir private Path root;

    @BeforeEach
    void boot() throws IOException {
        Files.createDirectories(root.resolve("run/systemd/system"));
        for (String program : List.of("systemctl", "systemd-sysusers", "install")) {
            Path file = write("bin/" + program, "#!/bin/sh\necho " + program + " \"$@\"\n");
            assertTrue(file.toFile().setExecutable(true));
        }
    }

    /** The service may wait for Cassandra for ever, and a training run takes minutes. */
    @Test
    void restartFirstAndWaitForNothing() throws IOException, InterruptedException {
        Path outdated = write("usr/lib/culver/app/culver.aot", "of the version before");
        assertEquals(
                List.of(
                        "systemctl daemon-reload",
                        "systemctl --no-block try-restart culver.service",
                        "systemctl --no-block restart culver-prepare.service"),
                run("postinst", "configure")
                        .lines()
                        .filter(it -> it.startsWith("systemctl"))
                        .toList());
        assertFalse(Files.exists(outdated));
    }

    @Test
    void restartAsSoonAsTheFilesAreReplaced() throws IOException, InterruptedException {
        assertTrue(run("postrm", "upgrade").contains("--no-block try-restart culver.service"));
        assertFalse(run("postrm", "remove").contains("restart"));
    }

    @Test
    void makeTheDirectoryInWhichTheServiceMayWriteBackups()
            throws IOException, InterruptedException {
        String made = "install -d -o culver -g culver -m 700 " + root + "/var/backups/culver";
        assertTrue(run("postinst", "configure").contains(made));
        assertTrue(
                Files.readAllLines(Path.of("debian/culver.service"))
                        .contains("ReadWritePaths=-/var/backups/culver"));
    }

    /** The sandbox of workers needs these calls beyond {@code @system-service}. */
    @Test
    void theServiceMayCallLandlock() throws IOException {
        List<String> filter =
                Files.readAllLines(Path.of("debian/culver.service")).stream()
                        .filter(it -> it.startsWith("SystemCallFilter="))
                        .toList();
        assertEquals(
                "SystemCallFilter=landlock_create_ruleset landlock_add_rule landlock_restrict_self",
                filter.getLast());
    }

    /** So that {@code serve --check} works before the service has run. */
    @Test
    void makeTheDataDirectoryUnlessItExists() throws IOException, InterruptedException {
        String made = "install -d -o culver -g culver -m 700 " + root + "/var/lib/culver";
        assertTrue(run("postinst", "configure").contains(made));

        write("var/lib/culver/token", "");
        assertFalse(run("postinst", "configure").contains(made));
    }

    @ParameterizedTest
    @CsvSource({
        "false, '    socket: /run/culver/lmtp', true",
        "false, 'culver: {lmtp: {socket: \"/run/culver/lmtp\"}}', true",
        "false, '    # socket: /run/culver/lmtp', false",
        "false, '    port: 1024', false",
        "true, '    socket: /run/culver/lmtp', false"
    })
    void keepASocketOpenThatWasOpen(boolean isCurrent, String line, boolean staysOpen)
            throws IOException, InterruptedException {
        String unit =
                isCurrent
                        ? Files.readString(Path.of("debian/culver.service"))
                        : "[Service]\nRuntimeDirectory=culver\n";
        write("usr/lib/systemd/system/culver.service", unit);
        write("etc/culver/culver.yml", line + "\n");

        assertEquals(staysOpen, run("preinst", "upgrade").contains(EXCEPTION));
        assertEquals(staysOpen, Files.exists(root.resolve(EXCEPTION)));
        run("postrm", "purge");
        assertFalse(Files.exists(root.resolve(EXCEPTION)));
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private String run(String script, String action) throws IOException, InterruptedException {
        var command = new ProcessBuilder("sh", "debian/control/" + script, action);
        command.environment().put("DPKG_ROOT", root.toString());
        command.environment().put("PATH", root.resolve("bin") + ":/usr/bin:/bin");
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
