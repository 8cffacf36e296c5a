package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.LoginName;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schemathesis makes requests from the OpenAPI file, with a fixed seed. The script fetches it. */
@Proof
class SchemathesisIT {
    @Test
    void nothingFailsAndWhatTheFileAllowsIsNotRefusedForItsForm(@TempDir Path folder)
            throws IOException, InterruptedException {
        try (var api =
                new ServedApi(
                        folder.resolve("data"),
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.console.address",
                                "https://mail.example"))) {
            var withAllRights =
                    new AddAdministrator(
                            new LoginName("fuzzer"),
                            List.of(),
                            false,
                            false,
                            Optional.empty(),
                            false,
                            List.of(Right.values()),
                            List.of());
            String token = TextForms.format(api.run(withAllRights).token());
            Process fuzzer =
                    new ProcessBuilder(
                                    "python3",
                                    "-B",
                                    Path.of("src/test/openapi/fuzz.py").toAbsolutePath().toString(),
                                    api.uri("").toString(),
                                    token,
                                    Path.of("target/schemathesis").toAbsolutePath().toString())
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(fuzzer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            System.out.println(output);
            assertEquals(0, fuzzer.waitFor(), output);
        }
    }
}
