package io.culver.perf.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The costs of a server include those of its child processes. */
class UsageIT {
    @Test
    void countsTheWorkAndTheSyncsOfChildren(@TempDir Path directory) throws Exception {
        Assumptions.assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/cc"))
                        && Files.exists(Path.of("/proc/self/schedstat")),
                "needs cc and Linux");
        var syncs = new Syncs(directory);
        var builder =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "(echo; read x; sync . .; sync -d .; echo; read x); exit")
                        .directory(directory.toFile());
        builder.environment().putAll(syncs.environment());
        Process shell = builder.start();
        try (var in = shell.getInputStream();
                var out = shell.getOutputStream()) {
            assertEquals('\n', in.read());
            var before = new Usage(shell.toHandle(), syncs.count());
            out.write('\n');
            out.flush();
            assertEquals('\n', in.read());
            Usage.Cost cost = new Usage(shell.toHandle(), syncs.count()).since(before);
            assertEquals(3, cost.syncs());
            assertTrue(cost.nanos() > 0 && cost.switches() > 0, cost::toString);
            assertEquals(0, cost.compilerNanos());
        } finally {
            shell.waitFor();
        }
    }
}
