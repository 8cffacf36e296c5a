package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFilesTest {
    @TempDir Path folder;

    @Test
    void withSpotChecksOneOfThirteenDailyBackupsMendsADamagedFile() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("node/table/snapshots/tag"))
                        .resolve("a-Data.db"),
                "mail");
        Path shared = folder.resolve("storage").resolve(copy(0).split(" ", -1)[3].strip());
        Files.writeString(shared, "nail");
        int copies = 0;
        for (int day = 1; day <= 13; day++) {
            copies += copy(day).startsWith("copied") ? 1 : 0;
        }
        assertEquals(1, copies);
        assertEquals("mail", Files.readString(shared));
    }

    private String copy(int day) throws IOException, InterruptedException {
        try (InputStream in =
                Objects.requireNonNull(NodeCommands.class.getResourceAsStream("node.sh"))) {
            String script =
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            + "date() { echo %s; }; copy tag ../storage %s"
                                    .formatted(day * 86_400, NodeCommands.SPOT_CHECK_DAYS);
            Process shell =
                    new ProcessBuilder("sh", "-c", script)
                            .directory(folder.resolve("node").toFile())
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, shell.waitFor(), output);
            return output;
        }
    }
}
