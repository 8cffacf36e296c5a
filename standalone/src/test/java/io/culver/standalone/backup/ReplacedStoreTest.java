package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.server.CulverServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of an embedded store are restored into other directories. */
@Tag("slow")
class ReplacedStoreTest {
    @TempDir private Path folder;

    @Test
    void theFormerStoreDoesNotStartAfterAnAdoption() throws IOException {
        try (CulverServer _ = serve("former")) {
            backUp("first");
            backUp("second");
        }
        try (CulverServer _ = serve("first")) {
            serve("former").close(); // a copy changes nothing
            assertTrue(adopt("first").contains(store("former") + " takes no more mail"));
        }
        assertReplaced("former", "first");

        try (CulverServer _ = serve("second")) {
            Commands.run(0, "account", "resync", "--all", "--data=" + folder.resolve("second"));
        }
        assertReplaced("first", "second");

        Files.delete(store("former").resolve("SUCCESSOR"));
        serve("former").close();
    }

    @Test
    void aRehearsalBesideTheOriginalLeavesItAlone() throws IOException {
        try (CulverServer _ = serve("former")) {
            backUp("rehearsal");
            try (CulverServer _ = serve("rehearsal")) {
                assertTrue(adopt("rehearsal").contains("may still be in use"));
            }
        }
        serve("former").close();
        assertFalse(Files.exists(store("rehearsal").resolve("REPLACES")));
    }

    @Test
    void aStoreThatWasMovedAsideFindsItsSuccessorInItsFormerPlace() throws IOException {
        try (CulverServer _ = serve("former")) {
            backUp("restored");
        }
        Files.move(folder.resolve("former"), folder.resolve("aside"));
        Files.move(folder.resolve("restored"), folder.resolve("former"));
        try (CulverServer _ = serve("former")) {
            serve("aside").close(); // a copy changes nothing
            assertTrue(adopt("former").contains("the original now"));
        }
        assertReplaced("aside", "former");

        Files.delete(store("aside").resolve("SUCCESSOR"));
        serve("aside").close();
    }

    private void assertReplaced(String data, String by) {
        String said = assertThrows(ConfigurationException.class, () -> serve(data)).toString();
        assertTrue(said.contains("was replaced by " + store(by)), said);
        assertTrue(said.contains("delete the file " + store(data).resolve("SUCCESSOR")), said);
    }

    private CulverServer serve(String data) throws IOException {
        return Commands.serve(folder.resolve(data));
    }

    private Path store(String data) {
        return folder.resolve(data).resolve("store");
    }

    private void backUp(String into) {
        Commands.run(0, "backup", "--data=" + folder.resolve("former"), store(into).toString());
    }

    private String adopt(String data) {
        return Commands.output(0, "cluster", "adopt", "--data=" + folder.resolve(data));
    }
}
