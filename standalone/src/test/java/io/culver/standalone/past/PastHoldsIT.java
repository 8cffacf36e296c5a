package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens a store in {@code src/test/past} in which an earlier version has placed a legal hold. Then
 * a message was expunged, and the account's erasure ordered. {@code -Dpast=COMMIT} writes that of
 * one version again.
 */
@Execution(ExecutionMode.CONCURRENT)
class PastHoldsIT {
    private static final String MATTER = "order-17";
    private static final List<String> MAIL =
            List.of("Subject: expunged\r\n\r\nBurn this.\r\n", "Subject: kept\r\n\r\nHello.\r\n");

    @TempDir private Path folder;

    static Stream<EarlierVersion> versions() {
        return EarlierVersion.FIFTH.recordingsFromHere();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void allHeldMailIsExported(EarlierVersion version) throws IOException, InterruptedException {
        var site = new PastSite(folder, "held", Map.of("holds.four-eyes", false));
        Path archive = version.recorded("hold.zip");
        if (version.isRewritten()) {
            write(version, site);
            FolderArchive.pack(site.data.resolve("store"), archive);
        } else {
            FolderArchive.unpack(archive, site.data.resolve("store"));
        }
        Path export = folder.resolve("export.zip");
        try (CulverProcess _ = site.start()) {
            PastSite.assertNotFinalized(site.data);
            String matter = site.run("hold", "show", MATTER);
            assertTrue(matter.contains(CulverProcess.ACCOUNT), matter);
            site.run("hold", "export", MATTER, "--output=" + export);
        }
        assertEquals(MAIL, messagesIn(export));
    }

    private static void write(EarlierVersion version, PastSite site)
            throws IOException, InterruptedException {
        try (CulverProcess earlier = site.start(version)) {
            site.run(
                    version,
                    "account",
                    "add",
                    CulverProcess.ACCOUNT,
                    "--password=" + CulverProcess.PASSWORD);
            try (ImapClient client = CulverProcess.logIn(site.imap.getPort())) {
                for (String message : MAIL) {
                    client.append("INBOX", message.getBytes(StandardCharsets.US_ASCII)).orThrow();
                }
                site.run(version, "hold", "add", MATTER, CulverProcess.ACCOUNT);
                client.command("SELECT INBOX").orThrow();
                client.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
                client.command("EXPUNGE").orThrow();
            }
            site.run(version, "account", "delete", CulverProcess.ACCOUNT, "--now");
            earlier.stop();
        }
    }

    private List<String> messagesIn(Path export) throws IOException {
        Path unpacked = folder.resolve("export");
        FolderArchive.unpack(export, unpacked);
        List<String> messages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(unpacked)) {
            for (Path file : files.filter(it -> it.toString().endsWith(".eml")).toList()) {
                messages.add(Files.readString(file));
            }
        }
        return messages.stream().sorted().toList();
    }
}
