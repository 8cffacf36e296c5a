package io.culver.sieve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Dovecot's Pigeonhole decides the same for each {@link ScriptFile}, except for those that name a
 * difference in a comment: {@code # Pigeonhole: …}. Needs {@code sieve-test} of Debian's
 * dovecot-sieve.
 */
@Tag("slow")
class PigeonholeTest {
    private static final Path PROGRAM = Path.of("/usr/bin/sieve-test");
    private static final String DIFFERS = "# Pigeonhole: ";

    @TempDir private static Path folder;

    @BeforeAll
    static void configure() throws IOException {
        assumeTrue(Files.exists(PROGRAM), "no sieve-test");
        // As root, Dovecot switches to another user, who must be able to read the folder.
        boolean isRoot = Files.getAttribute(folder, "unix:uid").equals(0);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                folder.resolve("dovecot.conf"),
                """
                mail_uid = %s
                mail_gid = %s
                mail_home = /nonexistent
                mail_location = maildir:/nonexistent/mail
                postmaster_address = postmaster@example.org
                log_path = /dev/stderr
                plugin {
                  sieve = file:/nonexistent/sieve
                  sieve_extensions = +editheader +vacation-seconds +spamtest +spamtestplus +virustest
                  sieve_spamtest_status_type = score
                  sieve_spamtest_status_header = X-Spam-Status: score=(-?[0-9.]+)
                  sieve_spamtest_max_value = 10
                  sieve_virustest_status_type = text
                  sieve_virustest_status_header = X-Virus-Status: ([A-Za-z]+)
                  sieve_virustest_text_value1 = Clean
                  sieve_virustest_text_value4 = Suspicious
                  sieve_virustest_text_value5 = Infected
                }
                """
                        .formatted(
                                isRoot ? "nobody" : Files.getAttribute(folder, "unix:uid"),
                                isRoot ? "nogroup" : Files.getAttribute(folder, "unix:gid")));
    }

    @TestFactory
    Stream<DynamicTest> decidesTheSame() throws IOException {
        return ScriptFile.all().stream()
                .filter(file -> !file.script().contains(DIFFERS))
                .map(file -> DynamicTest.dynamicTest(file.name(), () -> check(file)));
    }

    private static void check(ScriptFile file) throws IOException, InterruptedException {
        for (ScriptFile.Case mail : file.cases()) {
            if (mail.sender().isEmpty()) {
                continue; // sieve-test has no option for the null reverse-path
            }
            assertEquals(
                    ours(mail.result()), theirs(file.script(), mail), () -> "for " + mail.mail());
        }
    }

    /** The part of a result that Pigeonhole shows, too. */
    private static String ours(String result) {
        return result.startsWith("line ")
                ? "error"
                : result.lines()
                        .filter(line -> !line.isEmpty() && !line.startsWith(" "))
                        .map(line -> line.replaceFirst("^(reply|reject|ereject|notify) .*", "$1"))
                        .map(line -> line.replaceFirst("^ereject", "reject"))
                        .map(line -> line.replaceFirst(" as \\\\\\w+", ""))
                        .map(PigeonholeTest::sortedFlags)
                        .collect(Collectors.joining("\n"));
    }

    private static String sortedFlags(String line) {
        int at = line.indexOf(" flags [");
        return at < 0
                ? line
                : line.substring(0, at)
                        + flags(line.substring(at + 8, line.length() - 1).replace(",", ""));
    }

    private static String flags(String names) {
        return Arrays.stream(names.toLowerCase(Locale.ROOT).split(" ", -1))
                .sorted()
                .distinct()
                .collect(Collectors.joining(" ", " flags ", ""));
    }

    private static String theirs(String script, ScriptFile.Case mail)
            throws IOException, InterruptedException {
        Path scriptFile = Files.writeString(folder.resolve("test.sieve"), script);
        Path mailFile = Files.writeString(folder.resolve("test.eml"), mail.mail());
        Process process =
                new ProcessBuilder(
                                PROGRAM.toString(),
                                "-c",
                                folder.resolve("dovecot.conf").toString(),
                                "-f",
                                mail.sender(),
                                "-r",
                                mail.recipient(),
                                "-a",
                                mail.recipient(),
                                scriptFile.toString(),
                                mailFile.toString())
                        .redirectError(ProcessBuilder.Redirect.to(folder.resolve("log").toFile()))
                        .start();
        process.getOutputStream().close();
        String shown = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        boolean hasFailed =
                process.waitFor() != 0
                        || Files.readString(folder.resolve("log")).contains("implicit keep");
        return hasFailed ? "error" : actions(shown);
    }

    private static String actions(String shown) {
        List<String> actions = new ArrayList<>();
        for (String line : shown.lines().map(String::strip).toList()) {
            if (line.startsWith("* store message in folder: ")) {
                actions.add("store " + line.substring(27));
            } else if (line.startsWith("* redirect message to: <")) {
                actions.add("redirect " + line.substring(24, line.length() - 1));
            } else if (line.startsWith("* reject message")) {
                actions.add("reject");
            } else if (line.startsWith("* send vacation")) {
                actions.add("reply");
            } else if (line.startsWith("* send notification")) {
                actions.add("notify");
            } else if (line.startsWith("+ create mailbox")) {
                actions.add(actions.removeLast() + " create");
            } else if (line.startsWith("+ add IMAP flags: ")) {
                actions.add(actions.removeLast() + flags(line.substring(18)));
            }
        }
        return actions.isEmpty() ? "discard" : String.join("\n", actions);
    }
}
