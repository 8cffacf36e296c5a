package io.culver.perf.sites;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.perf.server.CulverBuild;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A small run of {@code perf/outage}, which throws unless only the outage makes accounts skip. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Proof
class OutageIT {
    @Test
    void accountsOnCassandraSkipAfterAnOutageAndNotAfterARestart(@TempDir Path folder) {
        System.out.println(
                assertDoesNotThrow(
                        () -> OutageProgram.measure(CulverBuild.ofClassPath(), folder, 40, 1024)));
    }
}
