package io.culver.perf.holds;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.perf.server.CulverBuild;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Small runs of two cases of {@code perf/holds}, which throw if history is lost. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Proof
class LongHoldsIT {
    @Test
    void keepsAYear() {
        System.out.println(assertDoesNotThrow(() -> new TenYears().measure(1)));
    }

    @Test
    void keepsMoreArchivesThanTheBound(@TempDir Path folder) {
        System.out.println(
                assertDoesNotThrow(() ->
                        new ManyArchives(CulverBuild.ofClassPath(), folder, 1_100).measure()));
    }
}
