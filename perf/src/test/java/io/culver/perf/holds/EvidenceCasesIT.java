package io.culver.perf.holds;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.perf.server.CulverBuild;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A small run of two cases of {@code perf/holds}, which throw for a wrong result. */
class EvidenceCasesIT {
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @Proof
    void searchesExactlyAndExportsDespiteTwoKills(@TempDir Path folder) throws IOException {
        try (var cases =
                new EvidenceCases(CulverBuild.ofClassPath(), folder, EvidenceCases.SMALL)) {
            System.out.println(assertDoesNotThrow(cases::search));
            System.out.println(assertDoesNotThrow(cases::export));
        }
    }
}
