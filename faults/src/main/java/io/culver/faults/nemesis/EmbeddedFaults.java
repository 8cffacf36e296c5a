package io.culver.faults.nemesis;

import io.culver.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Faults of the disk below the embedded store: F43, F44. */
final class EmbeddedFaults {
    /** One in this many power cuts is followed by another one during the start. */
    private static final int DURING_START = 4;

    /** About the time in which a process opens its store. */
    private static final Duration START = Duration.ofSeconds(3);

    /** Octets of a log that has many records. */
    private static final long LOG_MIN = 16 << 10;

    private EmbeddedFaults() {}

    /** Kills the process, and drops all that it has not synced. */
    static String powerCut(FaultContext context) throws IOException, InterruptedException {
        ClusterProcess process = context.cluster().frontends().getFirst();
        process.kill();
        context.cluster().disk().cutPower();
        boolean isRepeated = context.random().nextInt(DURING_START) == 0;
        if (isRepeated) {
            process.launch();
            FaultContext.sleep(Duration.ofMillis(context.random().nextLong(START.toMillis())));
            process.kill();
            context.cluster().disk().cutPower();
        }
        process.restart();
        return process.name() + (isRepeated ? ", and again during its start" : "");
    }

    /**
     * Kills the process, and flips a bit in the middle of its write-ahead log. If it refuses to
     * start, the sound file is put back. If it starts, the checker finds what it has lost.
     */
    static String damagedLog(FaultContext context) throws IOException, InterruptedException {
        ClusterProcess process = context.cluster().frontends().getFirst();
        process.kill();
        Optional<Path> written =
                FileDamage.filesIn(process.data().resolve("store")).stream()
                        .filter(it ->
                                it.toString().endsWith(".log") && it.toFile().length() > LOG_MIN)
                        .findFirst();
        if (written.isEmpty()) {
            process.restart();
            return "nothing to damage";
        }
        Path log = written.get();
        // Not earlier, where the accounts are added without which no session could end the storm.
        long at = Files.size(log) / 2 + context.random().nextLong(LOG_MIN / 4);
        int bit = context.random().nextInt(Byte.SIZE);
        FileDamage.flip(log, at, bit);
        process.launch();
        try {
            process.await();
            return log.getFileName() + ", started";
        } catch (IOException refusal) {
            if (!String.valueOf(refusal.getMessage()).contains(log + " is damaged")) {
                throw refusal;
            }
        }
        FileDamage.flip(log, at, bit);
        process.restart();
        return log.getFileName() + ", refused";
    }
}
