package io.culver.perf.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KeptResultsTest {
    @TempDir private Path project;

    @Test
    void eachCommandReplacesOnlyItsOwnFile() throws IOException {
        KeptResults.of(project, "perf/run").replace("old");
        KeptResults.of(project, "perf/run --quick").replace("quick");
        KeptResults.of(project, "perf/run").replace("new");

        Path folder = project.resolve("perf/target/results");
        assertEquals("new", Files.readString(folder.resolve("perf-run.md")));
        assertEquals("quick", Files.readString(folder.resolve("perf-run-quick.md")));
    }

    @Test
    void aLongCommandWithPathsStaysInTheFolder() throws IOException {
        var kept = KeptResults.of(project, "perf/run --mail " + "../mail/".repeat(100));

        kept.replace("figures");

        Path file = Path.of(kept.toString());
        assertEquals(KeptResults.folder(project), file.getParent());
        assertEquals("figures", Files.readString(file));
    }
}
