package io.culver.standalone;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.standalone.server.WarmUp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TrainingLoadTest {
    @Test
    void theServerAcceptsAllCommands(@TempDir Path data) {
        assertDoesNotThrow(() ->
                WarmUp.serve(
                        data,
                        Map.of(),
                        (_, server, administration) ->
                                TrainingLoad.run(
                                        WarmUp.address(server),
                                        administration,
                                        Duration.ofSeconds(2))));
    }
}
