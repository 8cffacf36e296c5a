package io.culver.standalone.whole;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.server.SelfSignedCertificate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the tour in their order, but with other ports and directories. */
class TourIT {
    private static final String CODE = "    ";
    private static final String PROMPT = "$ ";
    private static final String MESSAGE = "Subject: Old\n\nIt is old.\n";

    private final int tlsPort = CulverProcess.freePort();

    @TempDir private Path home;

    /** A command, and the lines that the tour shows below it. */
    private record Step(String command, boolean showsOutput, List<String> output) {}

    /** The script of a checkout would build, and replace the jars of this test. */
    @BeforeEach
    void installCulver() throws IOException {
        String program =
                CulverProcess.command(List.of("-Xmx512m")).stream()
                        .collect(joining("' '", "'", "'"));
        Path script =
                Files.writeString(
                        home.resolve("culver"), "#!/bin/sh\nexec " + program + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void theTourPrintsWhatIsShown() throws IOException, InterruptedException {
        Programs.require("curl");
        try (Terminal terminal = terminal()) {
            for (Step step : steps("What is special")) {
                String output =
                        step.command.endsWith("&")
                                ? terminal.start(step.command)
                                : terminal.run(step.command);
                assertTrue(
                        !step.showsOutput || steady(output).matches(pattern(step.output)),
                        () -> step + " printed:\n" + output);
            }
        }
    }

    @Test
    void servesRealMailWithTheReadersFiles() throws IOException, InterruptedException {
        writeReadersFiles();
        List<Step> steps = steps("Serve real mail");
        try (Terminal terminal = terminal()) {
            String started = terminal.start(steps.getFirst().command + " &");
            assertTrue(started.contains("IMAP over TLS on 127.0.0.1:" + tlsPort + "\n"), started);
            for (Step step : steps.subList(1, steps.size())) {
                if (step.command.contains("account add")) { // it asks only on a real terminal
                    terminal.run(step.command + " --password secret");
                } else if (!step.command.contains(".example")) { // stands for the reader's server
                    terminal.run(step.command);
                }
            }
            assertTrue(terminal.run("grep -r old backup").contains("It is old."));
        }
    }

    private void writeReadersFiles() throws IOException {
        var pair = SelfSignedCertificate.in(home, Instant.now());
        Files.move(pair.certificate(), home.resolve("chain.pem"));
        Files.move(pair.key(), home.resolve("key.pem"));
        Files.createDirectories(home.resolve("Maildir/new"));
        Path maildir = Files.createDirectories(home.resolve("Maildir/cur"));
        Files.writeString(maildir.resolve("1.host:2,S"), MESSAGE);
        try (var zip = new ZipOutputStream(Files.newOutputStream(home.resolve("takeout.zip")))) {
            zip.putNextEntry(new ZipEntry("Takeout/Mail/All.mbox"));
            zip.write(
                    ("From ada Thu Jan  1 00:00:00 2026\n" + MESSAGE)
                            .getBytes(StandardCharsets.US_ASCII));
        }
    }

    private Terminal terminal() throws IOException {
        return new Terminal(
                home,
                Map.of(
                        "HOME", home.toString(),
                        "CULVER_IMAP_PORT", "0",
                        "CULVER_IMAP_TLS_PORT", Integer.toString(tlsPort)));
    }

    /** In a block without prompts, each line is a command. */
    private List<Step> steps(String heading) throws IOException {
        String tour = Files.readString(Path.of("../docs/start/tour.md"));
        int begin = tour.indexOf("\n## " + heading + "\n");
        String section =
                tour.substring(begin, tour.indexOf("\n## ", begin + 1))
                        .replace(":1993", ":" + tlsPort)
                        .replace("/tmp/", home + "/");
        List<Step> steps = new ArrayList<>();
        for (var block :
                Pattern.compile("(?m)^    .*(\n+    .*)*").matcher(section).results().toList()) {
            boolean hasPrompts = block.group().startsWith(CODE + PROMPT);
            for (String line : block.group().replaceAll("(?m)^" + CODE, "").lines().toList()) {
                if (!hasPrompts) {
                    steps.add(new Step(line.replaceFirst(" +# .*", ""), false, List.of()));
                } else if (line.startsWith(PROMPT)) {
                    steps.add(new Step(line.substring(PROMPT.length()), true, new ArrayList<>()));
                } else {
                    steps.getLast().output.add(line);
                }
            }
        }
        assertFalse(steps.isEmpty(), heading);
        return steps;
    }

    /** An ellipsis stands for omitted lines, or within a line for omitted text. */
    private static String pattern(List<String> shown) {
        return shown.stream()
                .map(it -> it.equals("…") ? "(?s:.*\n)" : linePattern(steady(it)))
                .collect(joining());
    }

    private static String linePattern(String line) {
        return Stream.of(line.split("…", -1)).map(Pattern::quote).collect(joining(".*", "", "\n"));
    }

    /** Without what differs in each run. */
    private static String steady(String text) {
        return text.replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replaceAll("login [0-9a-f]{8}", "login SESSION");
    }
}
