package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.Lives;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.testkit.disk.PowerCutDisk;
import io.culver.transfer.grpc.LogEnd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The record of imported messages. */
class MigratedMessagesTest {
    private static final LogEnd LOG = new LogEnd(new ModSeq(1), Lives.FIRST, false);

    private static final long VALIDITY = 1_700_000_000;

    @TempDir private Path folder;

    @Test
    void keepsTheCompleteLinesOfATruncatedFile() throws IOException {
        Path whole = folder.resolve("whole");
        MigratedMessages migrated = MigratedMessages.read(whole, () -> LOG);
        migrated.add(List.of(entry(12), entry(123)), List.of());
        migrated.add(List.of(entry(1234)), List.of(entry(123)));
        String text = Files.readString(whole);

        for (int length = 0; length <= text.length(); length++) {
            Path cut = Files.writeString(folder.resolve("cut"), text.substring(0, length));
            MigratedMessages.read(cut, () -> LOG).add(List.of(entry(5)), List.of());
            MigratedMessages again = MigratedMessages.read(cut, () -> LOG);
            assertTrue(again.find(VALIDITY, message(5)).isPresent(), "cut at " + length);
            assertEquals(
                    text.substring(0, length)
                                    .lines()
                                    .filter(it -> it.startsWith("+ ") && it.endsWith(" ."))
                                    .count()
                            - text.substring(0, length)
                                    .lines()
                                    .filter(it -> it.startsWith("- ") && it.endsWith(" ."))
                                    .count(),
                    again.entries().size() - 1,
                    "cut at " + length);
        }
    }

    @Test
    void findsAMessageOnlyIfSizeAndDateMatch() throws IOException {
        MigratedMessages migrated = MigratedMessages.read(folder.resolve("some"), () -> LOG);
        migrated.add(List.of(entry(1)), List.of());
        assertEquals(Optional.of(entry(1)), migrated.find(VALIDITY, message(1)));
        assertEquals(Optional.empty(), migrated.find(VALIDITY + 1, message(1)));
        var other =
                new RemoteMessage(
                        new Uid(1),
                        99,
                        Optional.empty(),
                        Flags.NONE,
                        Optional.empty(),
                        new RemoteMessage.Numbers(0, 0, Optional.empty()));
        assertEquals(Optional.empty(), migrated.find(VALIDITY, other));
    }

    @Test
    @Tag("slow")
    void survivesAPowerCut() throws IOException {
        Optional<PowerCutDisk> mounted = PowerCutDisk.mountAt(folder.resolve("disk"));
        assumeTrue(mounted.isPresent(), "needs root, to mount a file system");
        try (PowerCutDisk disk = mounted.get()) {
            Path file = disk.root().resolve("record");
            MigratedMessages.read(file, () -> LOG).add(List.of(entry(1)), List.of());
            MigratedMessages.read(file, () -> LOG).add(List.of(entry(2)), List.of());
            disk.cutPower();
            assertEquals(2, MigratedMessages.read(file, () -> LOG).entries().size());
        }
    }

    private static MigratedMessages.Entry entry(long uid) {
        return MigratedMessages.entry(
                VALIDITY, message(uid), "ab".repeat(32), Flags.of(Flag.SEEN, Flag.of("$Later")));
    }

    private static RemoteMessage message(long uid) {
        return new RemoteMessage(
                new Uid(uid),
                100 + uid,
                Optional.empty(),
                Flags.NONE,
                Optional.empty(),
                new RemoteMessage.Numbers(0, 0, Optional.empty()));
    }
}
