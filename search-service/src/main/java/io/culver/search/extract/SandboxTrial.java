package io.culver.search.extract;

import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.sandbox.SandboxMain;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out once how far this process can confine its workers. Another process makes the trial,
 * because a filter such as systemd's may kill the one that calls Landlock. Thread-safe.
 */
public final class SandboxTrial {
    public static final SandboxTrial OF_THIS_PROCESS = new SandboxTrial(Optional.empty());

    private static final Logger log = LoggerFactory.getLogger(SandboxTrial.class);

    /** The exit code after SIGSYS. */
    private static final int KILLED_BY_FILTER = 128 + 31;

    private volatile Optional<Confinement> result;

    SandboxTrial(Optional<Confinement> result) {
        this.result = result;
    }

    /** Absent until a trial has had a result. Never blocks. */
    public Optional<Confinement> result() {
        return result;
    }

    /**
     * Returns the result. The first call takes a fraction of a second.
     *
     * @throws IOException if the trial fails otherwise than by a refusal. A shortage of memory must
     *     not cost workers their sandbox, so the next call tries again.
     */
    public synchronized Confinement run() throws IOException {
        if (result.isEmpty()) {
            result = Optional.of(best());
            result.flatMap(Confinement::missing).ifPresent(SandboxTrial::warn);
        }
        return result.orElseThrow();
    }

    private static void warn(String missing) {
        log.atWarn()
                .addKeyValue("missing", missing)
                .log("Attachment workers cannot be confined; documents are read all the same");
    }

    private static Confinement best() throws IOException {
        if (Confinement.ofThisPlatform() == Confinement.NONE) {
            return Confinement.NONE;
        } else if (works(Confinement.FULL)) {
            return Confinement.FULL;
        }
        return works(Confinement.SYSTEM_CALLS) ? Confinement.SYSTEM_CALLS : Confinement.NONE;
    }

    private static boolean works(Confinement confinement) throws IOException {
        Process trial = WorkerCommand.startTrial(confinement);
        try {
            if (!trial.waitFor(SearchLimits.WORKER_START.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("the trial of the sandbox has not ended");
            }
            int code = trial.exitValue();
            if (code != 0 && code != SandboxMain.REFUSED && code != KILLED_BY_FILTER) {
                var output =
                        new String(trial.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                throw new IOException(
                        "the trial of the sandbox has exited with %s: %s".formatted(code, output));
            }
            return code == 0;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during the trial of the sandbox");
        } finally {
            trial.destroyForcibly();
        }
    }
}
