package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real Exim checks logins with the authenticator of {@code docs/integrating/delivery.md}. */
@Timeout(300)
class EximIT {
    private static final int LOGIN_FAILED = 28;
    private static final String HOME = "127.0.0.1";

    @TempDir private Path folder;
    private final int port = ReservedPort.next();

    @Test
    void checksLogins() throws IOException, InterruptedException {
        try (var _ = exim()) {
            try (var _ = culver()) {
                assertTrue(swaks(0, HOME, "PLAIN", "right").contains("250 ada may send"));
                assertTrue(swaks(0, HOME, "LOGIN", "right").contains("250 ada may send"));
                assertTrue(swaks(LOGIN_FAILED, HOME, "PLAIN", "wrong").contains("535 "));
            }
            assertTrue(swaks(LOGIN_FAILED, HOME, "PLAIN", "right").contains("435 "));
        }
    }

    @Test
    @Proof
    void namesItsClients() throws IOException, InterruptedException {
        try (var _ = exim();
                Backend backend = culver()) {
            backend.assertTellsApart("127.0.0.17", "127.0.0.18", this::logsIn);
        }
    }

    private boolean logsIn(String source, String password)
            throws IOException, InterruptedException {
        int exit = password.equals("right") ? 0 : LOGIN_FAILED;
        return swaks(exit, source, "PLAIN", password).contains("250 ada may send");
    }

    private Daemon exim() throws IOException, InterruptedException {
        String exim = Programs.require("exim4");
        assumeTrue("root".equals(System.getProperty("user.name")), "this user is not root");
        assumeTrue(
                Programs.run(0, "", List.of(exim, "-C", "/dev/null", "-bV")).contains("dovecot"),
                "this Exim lacks the driver");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        String file = configuration().toString();
        return Daemon.start(port, exim, "-C", file, "-bdf", "-oX", HOME + "." + port);
    }

    private Backend culver() throws IOException {
        return new Backend(
                folder.resolve("culver"),
                Map.of(
                        "culver.imap.insecure-plaintext-login",
                        true,
                        "culver.limits.trusted-networks",
                        HOME,
                        "culver.auth.socket",
                        folder.resolve("auth").toString()));
    }

    private Path configuration() throws IOException, InterruptedException {
        String authenticator =
                Files.readString(Path.of("../docs/integrating/delivery.md"))
                        .replaceFirst("(?s).*( {4}culver_plain:.*?\n)\n.*", "$1")
                        .replace("/run/culver", folder.toString());
        Path pair = Daemon.certificateIn(folder);
        Path spool = Files.createDirectory(folder.resolve("spool"));
        Files.setPosixFilePermissions(spool, PosixFilePermissions.fromString("rwxrwxrwx"));
        String main =
                """
                primary_hostname = mx.example.org
                keep_environment =
                spool_directory = %1$s
                log_file_path = %1$s/%%slog
                pid_file_path = %1$s/pid
                tls_certificate = %2$s
                acl_smtp_rcpt = recipients
                begin authenticators
                """
                        .formatted(spool, pair);
        String acl =
                "begin acl\nrecipients:\naccept authenticated = *\nmessage = $authenticated_id may send\n";
        String login = authenticator.replace("plain", "login").replace("PLAIN", "LOGIN");
        return Files.writeString(folder.resolve("exim.conf"), main + authenticator + login + acl);
    }

    private String swaks(int exit, String source, String mechanism, String password)
            throws IOException, InterruptedException {
        String command =
                Programs.require("swaks")
                        + " --server 127.0.0.1:%s --timeout 120 --helo client.example.org --tls"
                                .formatted(port)
                        + " --local-interface "
                        + source
                        + " --auth %s --auth-user Ada --auth-password %s"
                                .formatted(mechanism, password)
                        + " --from ada@example.org --to bob@example.net --quit-after RCPT";
        return Programs.run(exit, "", List.of(command.split(" ", -1)));
    }
}
