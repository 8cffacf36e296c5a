package io.culver.testkit.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PowerCutDiskTest {
    @TempDir private Path folder;

    @Test
    void keepsWhatWasSyncedAndNothingElse() throws IOException {
        Optional<PowerCutDisk> mounted = PowerCutDisk.mountAt(folder.resolve("disk"));
        assumeTrue(mounted.isPresent(), "this user may not mount a file system");
        try (PowerCutDisk disk = mounted.orElseThrow()) {
            Path early = Files.writeString(disk.root().resolve("early"), "not synced");
            Path key = PrivateFiles.createDirectories(disk.root().resolve("a/b")).resolve("key");
            PrivateFiles.write(key, "synced");
            Path late = Files.writeString(disk.root().resolve("late"), "not synced");

            disk.cutPower();

            assertEquals("synced", Files.readString(key));
            assertEquals("", Files.readString(early));
            assertFalse(Files.exists(late));
        }
    }
}
