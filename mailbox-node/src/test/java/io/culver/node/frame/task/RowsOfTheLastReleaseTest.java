package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.MailError;
import io.culver.model.Octets;
import io.culver.node.feature.transfer.ExportMail;
import io.culver.node.feature.transfer.StoredSources;
import io.culver.node.frame.access.Administrator;
import io.culver.node.frame.access.Administrators;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.file.ChunkedFiles;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that 0.3 has written: a section, a name and the JSON in each line. */
class RowsOfTheLastReleaseTest {
    private static final Map<String, Class<? extends Record>> TYPES =
            Map.of(
                    "administrator",
                    Administrator.class,
                    "administrator-account",
                    Administrators.Link.class,
                    "file",
                    ChunkedFiles.Row.class,
                    "import-source",
                    StoredSources.Row.class,
                    "task",
                    TaskQueue.class,
                    "task-0",
                    TaskRow.class,
                    "task-node",
                    Heartbeats.Beat.class);

    private static List<String[]> rows() throws IOException {
        try (InputStream in =
                RowsOfTheLastReleaseTest.class.getResourceAsStream("/registry-0.3.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(it -> it.split(" ", 3))
                    .toList();
        }
    }

    /**
     * So no field has a new name or type, and none that is new is required. Times keep their
     * milliseconds.
     */
    @Test
    void areWrittenAgainAsTheyWere() throws IOException {
        assertEquals(TYPES.keySet(), rows().stream().map(it -> it[0]).collect(Collectors.toSet()));
        for (String[] row : rows()) {
            assertEquals(
                    row[2].replaceAll("(:\\d\\d\\.\\d{3})\\d+Z", "$1Z"),
                    RecordJson.write(
                            RecordJson.readResult(
                                    Objects.requireNonNull(TYPES.get(row[0])), row[2])));
        }
    }

    @Test
    void tokensKeepTheirRightsAndTasksTheirResults(@TempDir Path data) throws IOException {
        Store store = MemoryStore.open();
        rows().forEach(it ->
                assertTrue(
                        store.accounts()
                                .registry()
                                .add(
                                        new Registry.Row(
                                                it[0],
                                                it[1],
                                                Octets.wrap(
                                                        it[2].getBytes(StandardCharsets.UTF_8))))));
        var node = new TaskNode(store, new ManualClock(), data);
        try {
            Caller monitor =
                    node.node
                            .access()
                            .callers()
                            .byToken(
                                    "culver_a.bW9uaXRvcg.ZcFV6b_FgxloBwEI4Hms3yeSNvZ_KbhzIt6l_AFkCgI");
            assertTrue(monitor.isReadOnly());
            assertTrue(monitor.rights().contains(Right.CONTENT));
            for (long number = 1; number <= 7; number++) {
                assertTrue(node.show(number).arguments().isPresent(), "task " + number);
            }
            assertEquals(
                    2, node.show(1).resultAs(ExportMail.Exported.class).orElseThrow().messages());
            assertTrue(node.show(1).file().isPresent());
            assertEquals(Optional.of(MailError.NO_SUCH_ACCOUNT), node.show(3).error());
        } finally {
            node.stop();
        }
    }
}
