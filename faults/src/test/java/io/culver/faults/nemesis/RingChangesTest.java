package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RingChangesTest {
    @Test
    void theManualHasTheCommandsThatStormsRun() throws IOException {
        List<String> manual =
                Files.readAllLines(Path.of("../docs/operating/cassandra.md")).stream()
                        .map(String::strip)
                        .toList();
        for (String command :
                List.of(
                        "nodetool " + RingChanges.REPAIR + " culver",
                        "nodetool " + RingChanges.REPAIR_WITHOUT_DEAD + " culver",
                        "nodetool " + RingChanges.CLEANUP + " culver",
                        "nodetool " + RingChanges.DECOMMISSION,
                        RingChanges.REPLACE + "DEAD_ADDRESS")) {
            assertTrue(manual.contains(command), command);
        }
    }
}
