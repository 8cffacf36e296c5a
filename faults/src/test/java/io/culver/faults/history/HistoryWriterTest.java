package io.culver.faults.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Histories keep their remarks. */
@Tag("slow")
class HistoryWriterTest {
    @TempDir private Path folder;

    @Test
    void keepsRemarksBesideEvents() throws IOException {
        Path path = folder.resolve("history");
        List<Event> events = History.parse("1 2 u0 u0.1 NOOP OK INBOX - #1:2 0\n 1 * 2 EXISTS\n");
        try (var file = new HistoryWriter(path)) {
            file.remark("seed 7");
            events.forEach(file);
            file.remark("load 3");
        }
        assertEquals(List.of("seed 7", "load 3"), History.remarks(path));
        assertEquals(events, History.read(path));
    }
}
