package io.culver.perf.scale;

import java.nio.file.Files;
import java.nio.file.Path;

/** Runs {@code faults/ring}, which has a cluster of its own. */
final class RingCase {
    private RingCase() {}

    static void run(Trial trial) throws Exception {
        Path log = trial.log("ring");
        trial.step("faults/ring, which writes " + log);
        Process storm =
                new ProcessBuilder(trial.home().resolve("faults/ring").toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(storm::destroy));
        trial.findings().none("exit code of `faults/ring`", storm.waitFor());
        Files.readAllLines(log).stream()
                .filter(it -> it.contains("iolation") && !it.startsWith("|"))
                .findFirst()
                .ifPresent(it -> trial.findings().note("its report", it));
    }
}
