package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.standalone.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A token that has ended since the backup does not work for a moment after the restore. */
@Tag("slow")
class RestoredTokensTest {
    @TempDir private Path data;

    @Test
    void noTokenWorksBeforeTheAdoptionAndNoEndedOneAfterIt() throws IOException {
        List<String> tokens;
        try (var api = serve()) {
            tokens =
                    Stream.of("kept", "removed", "renewed")
                            .map(it -> api.administrator(it, false, false))
                            .toList();
            run("backup", data.resolve("backup").toString());
            run("administrator", "remove", "removed");
            run("administrator", "renew", "renewed");
        }
        Files.move(data.resolve("store"), data.resolve("former-store"));
        Files.move(data.resolve("backup"), data.resolve("store"));

        try (var api = serve()) {
            assertEquals(503, api.call(tokens.get(1), "caller show").status());
            run("cluster", "adopt");
            assertEquals(
                    List.of(200, 401, 401),
                    tokens.stream().map(it -> api.call(it, "caller show").status()).toList());
        }
    }

    private ServedApi serve() throws IOException {
        return new ServedApi(data, Map.of("culver.store", "embedded"));
    }

    private void run(String... words) {
        Commands.run(
                0,
                Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }
}
