package io.culver.perf.ageing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A small run of {@code perf/ageing}, which prints the figures that are above their bounds. */
class AgeingIT {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    @Proof
    void noFigureIsAboveItsBound(@TempDir Path folder) throws IOException, InterruptedException {
        List<String> arguments =
                List.of(folder.toString(), folder.toString(), "--small", AgeingProgram.OWN_JARS);
        assertEquals(0, JumpingClock.run(AgeingProgram.class, arguments, folder));
    }
}
