package io.culver.standalone.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.Octets;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.disk.PowerCutDisk;
import io.culver.transfer.mailfile.ContentDigest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver import} restores exactly what {@code culver export} has written. */
@Tag("slow")
class ExportTest {
    private static final List<String> FORMATS = List.of("maildir", "mbox");

    /** Enough for several pages of one mailbox. */
    private static final int MESSAGES = 250;

    @TempDir private Path data;

    @Test
    void restoresAWholeAccount() throws IOException {
        long seed = System.nanoTime();
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            new GeneratedAccount(seed, MESSAGES).fill(client, "ada");
            AccountContent given = AccountContent.of(client, "ada");
            long count = given.messages().values().stream().mapToLong(List::size).sum();
            for (String format : FORMATS) {
                String folder = data.resolve(format).toString();
                export(format, "ada", folder, "exported " + count + " messages to " + folder);
                Commands.addAccount(client, format);
                Commands.run(0, "import", "--data=" + data, "--account=" + format, folder);
                AccountContent back = AccountContent.of(client, format);
                assertEquals(given.folders(), back.folders(), "seed " + seed);
                assertEquals(sorted(given), sorted(back), "seed " + seed);

                export(format, "ada", folder, "exported 0 messages to " + folder);
            }
        }
    }

    /** Sorts the messages, because a Maildir does not keep their order. */
    private static Map<String, List<String>> sorted(AccountContent content) {
        return content.messages().entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                each ->
                                        each.getValue().stream()
                                                .map(String::valueOf)
                                                .sorted()
                                                .toList()));
    }

    /** Cuts off the file at several places, as a full disk or a power failure could. */
    @Test
    void anInterruptedExportIsCompletedByTheNext() throws IOException {
        try (CulverServer _ = Commands.serve(data);
                AdministrationClient client = AdministrationClient.open(data)) {
            Commands.addAccount(client, "ada");
            new GeneratedAccount(1, 20).fill(client, "ada");
            String folder = data.resolve("mbox").toString();
            Commands.run(0, "export", "--data=" + data, "--account=ada", "--format=mbox", folder);
            Path inbox = data.resolve("mbox/INBOX.mbox");
            byte[] whole = Files.readAllBytes(inbox);
            int last = new String(whole, StandardCharsets.ISO_8859_1).lastIndexOf("From culver@");
            for (int cut :
                    new int[] {
                        whole.length - 3, last + 90, last + 60, last + 30, last + 3, last, 60, 20, 0
                    }) {
                Files.write(inbox, Arrays.copyOf(whole, cut));
                Commands.run(
                        0, "export", "--data=" + data, "--account=ada", "--format=mbox", folder);
                assertEquals(whole.length, Files.size(inbox), "cut at " + cut);
            }
        }
    }

    @Test
    void whatIsCalledWrittenSurvivesAPowerCut() throws IOException {
        Optional<PowerCutDisk> mounted = PowerCutDisk.mountAt(data.resolve("disk"));
        assumeTrue(mounted.isPresent(), "needs root, to mount a file system");
        Path service = data.resolve("service");
        try (PowerCutDisk disk = mounted.get();
                CulverServer _ = Commands.serve(service);
                AdministrationClient client = AdministrationClient.open(service)) {
            Commands.addAccount(client, "ada");
            new GeneratedAccount(1, 20).fill(client, "ada");
            for (String format : FORMATS) {
                Path folder = disk.root().resolve(format);
                Commands.run(
                        0,
                        "export",
                        "--data=" + service,
                        "--account=ada",
                        "--format=" + format,
                        folder.toString());
                assertSurvives(disk);
            }
            Commands.run(0, "account", "pack", "--data=" + service, "ada", disk.root() + "/ada");
            assertSurvives(disk);
        }
    }

    private static void assertSurvives(PowerCutDisk disk) throws IOException {
        Map<Path, String> written = files(disk.root());
        disk.cutPower();
        assertEquals(written, files(disk.root()));
    }

    private static Map<Path, String> files(Path root) throws IOException {
        Map<Path, String> digests = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                byte[] octets = Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file);
                digests.put(file, ContentDigest.of(Octets.wrap(octets)));
            }
        }
        return digests;
    }

    private void export(String format, String login, String folder, String expected) {
        List<String> lines =
                Commands.run(
                        0,
                        "export",
                        "--data=" + data,
                        "--account=" + login,
                        "--format=" + format,
                        folder);
        assertEquals(expected, lines.getFirst());
    }
}
