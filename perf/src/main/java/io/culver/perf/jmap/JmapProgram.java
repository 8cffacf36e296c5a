package io.culver.perf.jmap;

import com.google.errorprone.annotations.FormatMethod;
import io.culver.perf.measure.MboxMail;
import io.culver.perf.report.KeptResults;
import io.culver.perf.report.Machine;
import io.culver.perf.report.Samples;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.Cyrus;
import io.culver.perf.server.FreePort;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code perf/jmap MBOX [MESSAGES]}. */
public final class JmapProgram {

    /** In which Java compiles the code of these requests. */
    private static final int WARMING_ROUNDS = 100;

    /** Each round searches for the next one. */
    private static final List<String> WORDS =
            List.of(
                    "money software government computer problem business internet security question company window million server friend market network package country"
                            .split(" ", -1));

    private final StringBuilder text = new StringBuilder();

    private JmapProgram() {}

    /**
     * Measures.
     *
     * @param arguments the root of the project, an empty directory, and those of the command
     */
    public static void main(String[] arguments) throws Exception {
        Locale.setDefault(Locale.ROOT);
        if (arguments.length < 3
                || arguments.length > 4
                || !Files.isRegularFile(Path.of(arguments[2]))
                || (arguments.length == 4 && !arguments[3].matches("[1-9][0-9]{3,6}"))) {
            System.err.println(
                    "usage: perf/jmap MBOX [MESSAGES], with English mail, and at least 1000 messages");
            System.exit(2);
        }
        var program = new JmapProgram();
        Path home = Path.of(arguments[0]);
        Path directory = Path.of(arguments[1]);
        Files.setPosixFilePermissions(
                directory,
                PosixFilePermissions.fromString("rwx--x--x")); // Cyrus runs as another user
        Machine.setting("perf/jmap")
                .forEach((key, value) -> program.print("- **%s**: %s\n", key, value));
        var _ =
                new MboxMail(Path.of(arguments[2]))
                        .writeMbox(
                                directory.resolve("mail.mbox"),
                                arguments.length == 4 ? Integer.parseInt(arguments[3]) : 100_000);
        program.run(home, directory);
        KeptResults.of(home, "perf/jmap").finish(program.text.toString());
    }

    @FormatMethod
    private void print(String format, Object... values) {
        String line = String.format(Locale.ROOT, format, values);
        System.out.print(line);
        text.append(line);
    }

    private void run(Path home, Path directory) throws Exception {
        InetSocketAddress port = FreePort.next();
        Map<String, MailScreens> servers = new LinkedHashMap<>();
        try (var cyrus = new Cyrus(directory.resolve("cyrus"));
                var culver =
                        new SiteProcess(
                                CulverBuild.of(home),
                                directory,
                                new StoreSetting.Embedded(),
                                Map.of(
                                        // Only a ceiling: the event streams must fit their share.
                                        "culver.java.opts",
                                        "-Xmx20g",
                                        "culver.jmap.enabled",
                                        true,
                                        "culver.jmap.port",
                                        port.getPort(),
                                        "culver.jmap.connections-per-address",
                                        20_000,
                                        "culver.limits.trusted-networks",
                                        "127.0.0.1"))) {
            culver.addAccounts(List.of(TestAccount.NAME));
            fill("Culver", culver.logIn(TestAccount.NAME), directory);
            if (Cyrus.hasJmap()) {
                InetSocketAddress other = cyrus.serveJmap();
                cyrus.start();
                fill("Cyrus", cyrus.login(), directory);
                cyrus.index();
                servers.put("Cyrus", screens(other, cyrus.login()));
            }
            ImapClient imap = culver.logIn(TestAccount.NAME);
            MailScreens ours = screens(port, imap);
            servers.put("Culver", ours);
            for (int i = 0; i < 60 && !imap.command("SEARCH TEXT indexed").isOk(); i++) {
                System.out.println("Culver is still indexing");
            }
            new ProcessBuilder("sync").start().waitFor();
            compare("The first requests", servers, 3);

            for (int i = 0; i < WARMING_ROUNDS; i++) {
                var _ = ours.round();
            }
            compare("After " + WARMING_ROUNDS + " further rounds of Culver", servers, 9);
            cyrus.stop();
            print("\n%s", EventStreams.measure(culver, port));
        }
    }

    private void fill(String name, ImapClient imap, Path directory) throws IOException {
        try (imap) {
            print(
                    "- **%s**: %,d messages\n",
                    name, DatedAppends.send(directory.resolve("mail.mbox"), imap));
        }
    }

    private static MailScreens screens(InetSocketAddress port, ImapClient imap) throws IOException {
        return new MailScreens(
                new JmapClient(port, TestAccount.NAME, TestAccount.PASSWORD, Duration.ofMinutes(5)),
                imap,
                WORDS);
    }

    private void compare(String title, Map<String, MailScreens> servers, int rounds)
            throws IOException {
        Map<String, Map<String, double[]>> rows = new LinkedHashMap<>();
        for (int i = 0; i < rounds; i++) {
            for (var server : servers.entrySet()) {
                for (var it : server.getValue().round().entrySet()) {
                    rows.computeIfAbsent(it.getKey(), _ -> new LinkedHashMap<>())
                                    .computeIfAbsent(server.getKey(), _ -> new double[rounds])[i] =
                            it.getValue();
                }
            }
        }
        print("\n%s, as medians of %d adjacent rounds:\n\n", title, rounds);
        rows.forEach((row, all) -> {
            print("- %s:", row);
            all.forEach((name, millis) ->
                    print(
                            " %s %.1f ms (first %.0f).",
                            name, Samples.of(millis).median(), millis[0]));
            print("\n");
        });
    }
}
