package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.add;
import static io.culver.standalone.operator.EncryptionContract.assertHas;
import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static io.culver.standalone.operator.MasterKeyFile.fingerprint;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.file.ChunkedFiles;
import io.culver.node.frame.file.UploadedBlobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The guide's rotation with real backups, after which the old key is really gone. */
@Tag("slow")
@Timeout(300)
class KeyRotationTest {
    private final Desk.AheadClock clock = new Desk.AheadClock();
    @TempDir private Path folder;
    private MasterKeyFile masters;

    @BeforeEach
    void writeKeys() throws IOException {
        masters = new MasterKeyFile(folder.resolve("master-keys"));
    }

    private Site open(String name) throws IOException {
        return new Site(folder.resolve(name), clock, masters.settings(true));
    }

    /** Steps 1 to 3. */
    private Path rotate(Site site) throws IOException {
        masters.addKey();
        site.must(masters.rotate());
        clock.advance(Duration.ofSeconds(1));
        site.must("backup " + folder.resolve("step-3"));
        return folder.resolve("step-3");
    }

    @Test
    void tasksAndUploadsOutliveTheOldKeyAlsoInTheBackup() throws IOException {
        try (Site site = open("a")) {
            upload(site, add(site, "ada"));
            String task = site.must("export --account=ada --background");
            site.must("task wait " + task);
            Path backup = rotate(site);
            site.must("encryption retire " + fingerprint(1));
            masters.set(List.of(2));

            site.restart(masters.settings(true));
            site.must("task download %s %s".formatted(task, folder.resolve("first.zip")));

            site.restore(backup);
            site.must("cluster adopt");
            assertSays("export", site.must("task list"));
            site.must("task download %s %s".formatted(task, folder.resolve("second.zip")));
            clock.advance(Duration.ofDays(30));
            site.must("account delete --now ada");
            assertEquals("files deleted: 0", site.must("file clear"));
        }
    }

    private void upload(Site site, AccountId user) {
        var files = (ChunkedFiles) site.server().node().orElseThrow().tasks().files();
        var uploads = new UploadedBlobs(files, site.registry(), clock);
        StoredFiles.Writer writer = uploads.begin(user);
        writer.write(1);
        var _ = uploads.finish(user, writer, 1);
    }

    @Test
    void theOldFormOfAKeyLeavesTheFilesAndLaterBackups() throws IOException {
        try (Site site = open("a")) {
            AccountId ada = add(site, "ada");
            var key = KeyCodec.decodeKey(ada, keyOf(site, ada).orElseThrow().value());
            Octets form = Objects.requireNonNull(key.forms().get(fingerprint(1)));
            assertTrue(isIn(rotate(site), form));

            String said = site.must("encryption retire " + fingerprint(1));

            assertFalse(said.contains("still have"), said);
            site.must("backup " + folder.resolve("later"));
            assertFalse(isIn(folder.resolve("later"), form));
            assertFalse(isIn(site.snapshot(folder.resolve("files")), form));
            assertHas(site, "ada", "first");
        }
    }

    private static boolean isIn(Path directory, Octets octets) throws IOException {
        String wanted = new String(octets.toArray(), ISO_8859_1);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, ISO_8859_1).contains(wanted)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void onlyAStandbyThatIsNeverBackedUpRetiresWithoutABackup() throws IOException {
        try (Site site = open("a");
                Site standby = open("b")) {
            var _ = add(site, "ada");
            standby.must(site.invite());
            site.awaitStandby();
            masters.addKey();
            List.of(site, standby).forEach(it -> it.must(masters.rotate()));

            String retire = "encryption retire " + fingerprint(1);
            assertNotEquals(0, site.run(retire).exit());
            standby.must(retire);

            standby.must("backup " + folder.resolve("backup"));
            clock.advance(Duration.ofSeconds(1));
            masters.addKey();
            standby.must(masters.rotate());
            assertSays(
                    "no backup has begun",
                    standby.run("encryption retire " + fingerprint(2)).output());
        }
    }
}
