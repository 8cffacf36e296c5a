package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the warm-up succeed. On a real node, a failure would only be logged. */
@Tag("slow")
class WarmUpTest {
    @Test
    void noCommandIsRefused(@TempDir Path data) {
        assertDoesNotThrow(() -> WarmUp.serve(data, Map.of()));
    }
}
