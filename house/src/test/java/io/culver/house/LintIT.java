package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each run of CI lints the changed files. This finds what a change has caused in other files. */
@Tag("proof")
class LintIT {
    @Test
    void allFilesPassTheLinters() throws IOException, InterruptedException {
        Process lint = new ProcessBuilder("../.ci/lint").redirectErrorStream(true).start();
        try (var output = lint.inputReader()) {
            String findings = output.readAllAsString();
            assertEquals(0, lint.waitFor(), findings);
        }
    }
}
