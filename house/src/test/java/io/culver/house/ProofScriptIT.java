package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code .ci/proof} passes a class only if all its proofs have run to their end. */
class ProofScriptIT {
    private static final Path RESULT = Path.of("../target/reports/proofs", Sample.class.getName());

    /** Maven runs no such nested class, and it is in no shard. */
    @Tags(@Tag("proof"))
    static final class Sample {
        @Test
        void endsAsItIsTold() {
            assertEquals(
                    List.of(),
                    System.getenv().keySet().stream()
                            .filter(it -> it.startsWith("CULVER_CI"))
                            .toList());
            switch (System.getProperty("end", "pass")) {
                case "fail" -> throw new AssertionError("as told");
                case "skip" -> Assumptions.abort("as told");
                case "exit" -> Runtime.getRuntime().halt(0);
                default -> assertEquals("17", System.getProperty("proofs.seed"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "fail, 1, CULVER_CI_SEED=17",
        "skip, 1, These tests were skipped",
        "exit, 1, The JVM ended before its tests did",
        "pass, 0, Sample: passed"
    })
    void judgesEachEnd(String end, int status, String text)
            throws IOException, InterruptedException {
        var script =
                new ProcessBuilder("../.ci/proof", "house", Sample.class.getName(), "-Dend=" + end);
        script.environment().put("CULVER_CI_SEED", "17");
        Process process = script.redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString();

        assertEquals(status, process.waitFor(), output);
        assertTrue(output.contains(text), output);
        assertEquals(status == 0, Files.exists(RESULT.resolve("passed")));
    }
}
