package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens a pack, a backup and a standby's store in {@code src/test/past}, which versions from 0.4 on
 * made of one primary, and compares their mail with what that primary showed. {@code -Dpast=COMMIT}
 * writes those of one version again.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT)
class PastCopiesIT {
    private static final String PACK = "alice.culver";
    private static final String BACKUP = "backup.zip";
    private static final String STANDBY = "standby.zip";
    private static final String MESSAGES = "copies.txt";
    private static final String VALIDITY = "standby.txt";

    @TempDir private Path folder;

    static Stream<EarlierVersion> versions() {
        return EarlierVersion.FOURTH.recordingsFromHere();
    }

    @BeforeAll
    static void rewrite(@TempDir Path scratch) throws IOException, InterruptedException {
        for (EarlierVersion version : versions().toList()) {
            if (version.isRewritten()) {
                write(version, scratch);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aPackIsUnpacked(EarlierVersion version) throws IOException, InterruptedException {
        var site = new PastSite(folder, "target");
        try (CulverProcess _ = site.start()) {
            site.run("account", "unpack", version.recorded(PACK).toString());
            assertWhole(version, site);
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aBackupIsRestored(EarlierVersion version) throws IOException, InterruptedException {
        var site = new PastSite(folder, "restored");
        FolderArchive.unpack(version.recorded(BACKUP), site.data.resolve("store"));
        CulverProcess.run("backup", "--check", site.data.resolve("store").toString());
        try (CulverProcess _ = site.start()) {
            assertTrue(site.run("cluster", "status").contains("copy of a backup"));
            site.run("cluster", "adopt");
            PastSite.assertNotFinalized(site.data);
            assertWhole(version, site);
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aStandbyTakesOver(EarlierVersion version) throws IOException, InterruptedException {
        var site = new PastSite(folder, "standby");
        FolderArchive.unpack(version.recorded(STANDBY), site.data);
        try (CulverProcess _ = site.start()) {
            assertTrue(site.run("site", "status").contains("role: paused"));
            site.run("site", "promote", "--force");
            PastSite.assertNotFinalized(site.data);
            assertEquals(Files.readAllLines(version.recorded(VALIDITY)), validity(site));
            assertWhole(version, site);
        }
    }

    private static void assertWhole(EarlierVersion version, PastSite site)
            throws IOException, InterruptedException {
        assertIterableEquals(
                Files.readAllLines(version.recorded(MESSAGES)),
                ShownMail.messagesOf(site.imap, PastMail.ALICE));
        try (ImapClient client = PastMail.logIn(site.imap, PastMail.ALICE)) {
            client.append("INBOX", new byte[] {'x'}).orThrow();
        }
        site.run("account", "verify", "--all", "--content");
    }

    private static List<String> validity(PastSite site) {
        try (ImapClient client = PastMail.logIn(site.imap, PastMail.ALICE)) {
            var status = client.command("STATUS INBOX (UIDVALIDITY)").orThrow();
            return List.of(status.untagged().getFirst().text());
        }
    }

    private static void write(EarlierVersion version, Path scratch)
            throws IOException, InterruptedException {
        var primary = new PastSite(scratch, "primary");
        var standby = new PastSite(scratch, "standby");
        try (CulverProcess _ = primary.start(version);
                CulverProcess following = standby.start(version);
                AdministrationClient administration = AdministrationClient.open(primary.data)) {
            var mail = new PastMail(primary.imap, administration);
            mail.fill();
            mail.restore();
            Files.write(
                    version.recorded(MESSAGES), ShownMail.messagesOf(primary.imap, PastMail.ALICE));
            Files.write(version.recorded(VALIDITY), validity(primary));

            Files.deleteIfExists(version.recorded(PACK));
            primary.run(
                    version, "account", "pack", PastMail.ALICE, version.recorded(PACK).toString());
            primary.run(version, "backup", scratch.resolve("backup").toString());
            FolderArchive.pack(scratch.resolve("backup"), version.recorded(BACKUP));

            standby.follow(primary, version);
            standby.awaitAllChanges();
            // A standby that is opened later must not call a port that is by then somebody else's.
            standby.run(version, "site", "pause");
            following.stop();
            FolderArchive.pack(standby.data, version.recorded(STANDBY));
        }
    }
}
