package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client from OpenAPI Generator. The script fetches the generator and Python's packages. */
@Proof
class GeneratedClientIT {
    @Test
    void addsAnAccountSetsItsQuotaAndRestoresAMailbox(@TempDir Path folder)
            throws IOException, InterruptedException {
        try (var api = new ServedApi(folder.resolve("data"), Map.of())) {
            int imap = api.server.frontend().orElseThrow().address().orElseThrow().getPort();
            String token = api.administrator("panel", false, false, "example.org");
            Process panel =
                    new ProcessBuilder(
                                    "python3",
                                    "src/test/openapi/panel.py",
                                    api.uri("").toString(),
                                    token,
                                    String.valueOf(imap),
                                    folder.toString())
                            .redirectErrorStream(true)
                            .start();

            String output =
                    new String(panel.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertEquals(0, panel.waitFor(), output);
        }
    }
}
