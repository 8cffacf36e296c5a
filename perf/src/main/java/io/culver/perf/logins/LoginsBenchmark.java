package io.culver.perf.logins;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.accounts.password.Passwords;
import io.culver.model.DataSize;
import io.culver.model.Secret;
import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.report.Samples;
import io.culver.perf.server.Dovecot;
import io.culver.perf.server.LoginServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * {@code perf/logins}: logins a second through the socket for MTAs, with the same hashes at both
 * servers.
 */
public final class LoginsBenchmark {
    private static final String PASSWORD = "correct horse";
    private static final List<String> USERS =
            IntStream.range(0, 600).mapToObj(it -> "user" + it + "@example.org").toList();
    private static final int ROUNDS = 3;
    private static final Duration ROUND = Duration.ofSeconds(4);
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private final StringBuilder table =
            new StringBuilder(
                    "\n| Logins a second | Culver | Dovecot | Ratio |\n|---|--:|--:|--:|\n");

    private LoginsBenchmark() {}

    /**
     * Measures; exits with 2 if it cannot.
     *
     * @param arguments the root of the project, and an empty directory
     */
    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        if (arguments.length != 2 || !Dovecot.isInstalled()) {
            System.err.println("Usage: perf/logins, as root, with Debian's dovecot-core");
            System.exit(2);
        }
        Path home = Path.of(arguments[0]);
        Path directory = Path.of(arguments[1]);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        var text = new StringBuilder();
        Machine.setting("perf/logins")
                .forEach((key, value) -> text.append("- **%s**: %s\n".formatted(key, value)));
        text.append(new LoginsBenchmark().measure(home, directory));
        System.out.println("\n" + text);
        KeptResults.of(home, "perf/logins").finish(text.toString());
    }

    private String measure(Path home, Path directory) throws Exception {
        String hash = hash();
        Map<String, String> passwords = byUser(_ -> PASSWORD);
        try (var culver = LoginServer.culver(home, directory.resolve("culver"), USERS, hash)) {
            Map<String, String> apps = culver.addAppPasswords(USERS);
            var _ = new MtaLoad(culver, apps).during(WARM_UP);
            try (var dovecot =
                    LoginServer.dovecot(
                            directory.resolve("slow"), byUser(_ -> "{ARGON2ID}" + hash), true)) {
                var ours = new MtaLoad(culver, passwords);
                var theirs = new MtaLoad(dovecot, passwords);
                compareFirst(culver, dovecot);
                compare("the same again", ours, theirs);
            }
            try (var dovecot =
                    LoginServer.dovecot(
                            directory.resolve("quick"),
                            byUser(it -> sha256(Objects.requireNonNull(apps.get(it)))),
                            false)) {
                compare(
                        "an app password, with SHA-256",
                        new MtaLoad(culver, apps),
                        new MtaLoad(dovecot, apps));
            }
        }
        return table.toString();
    }

    /** Each round has other users. */
    private void compareFirst(LoginServer culver, LoginServer dovecot)
            throws InterruptedException, ExecutionException {
        double[] ours = new double[ROUNDS];
        double[] theirs = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            Map<String, String> passwords =
                    USERS
                            .subList(i * USERS.size() / ROUNDS, (i + 1) * USERS.size() / ROUNDS)
                            .stream()
                            .collect(Collectors.toMap(it -> it, _ -> PASSWORD));
            ours[i] = new MtaLoad(culver, passwords).once();
            theirs[i] = new MtaLoad(dovecot, passwords).once();
        }
        row(
                "a password with Argon2id, the first time",
                Samples.of(ours).median(),
                Samples.of(theirs).median());
    }

    /** The servers take turns; each figure is a median. */
    private void compare(String title, MtaLoad culver, MtaLoad dovecot)
            throws InterruptedException, ExecutionException {
        double[] ours = new double[ROUNDS];
        double[] theirs = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            ours[i] = culver.during(ROUND);
            theirs[i] = dovecot.during(ROUND);
        }
        row(title, Samples.of(ours).median(), Samples.of(theirs).median());
    }

    private void row(String title, double culver, double dovecot) {
        table.append(
                String.format(
                        Locale.ROOT,
                        "| %s | %,.0f | %,.0f | %.2f |\n",
                        title,
                        culver,
                        dovecot,
                        culver / dovecot));
    }

    private static Map<String, String> byUser(UnaryOperator<String> value) {
        return USERS.stream().collect(Collectors.toMap(it -> it, value));
    }

    /** As Culver stores passwords. */
    private static String hash() {
        try (var passwords =
                new Passwords(
                        Clock.systemUTC(),
                        new SecureRandom(),
                        DataSize.ofMebibytes(19),
                        1,
                        Passwords.REMEMBERED,
                        new SimpleMeterRegistry())) {
            return passwords.hash(Secret.of(PASSWORD)).phc();
        }
    }

    private static String sha256(String password) {
        try {
            return "{SHA256}"
                    + Base64.getEncoder()
                            .encodeToString(
                                    MessageDigest.getInstance("SHA-256")
                                            .digest(password.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
