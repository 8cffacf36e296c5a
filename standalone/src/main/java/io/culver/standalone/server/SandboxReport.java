package io.culver.standalone.server;

import io.culver.model.SickNeighbour;
import io.culver.search.extract.SandboxTrial;
import io.culver.search.extract.sandbox.Confinement;
import io.culver.standalone.config.SearchSettings;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports to the verdict if this process reads documents in workers that it cannot confine. */
record SandboxReport(SearchSettings search) {
    private static final Logger log = LoggerFactory.getLogger(SandboxReport.class);

    private boolean isWanted() {
        return search.attachments() && !search.allowUnconfinedWorkers();
    }

    /** Finds out, unless a worker or an earlier call has. */
    void prepare() {
        try {
            if (isWanted()) {
                var _ = SandboxTrial.OF_THIS_PROCESS.run();
            }
        } catch (IOException failure) {
            log.atWarn()
                    .setCause(failure)
                    .log("Cannot try the sandbox of attachment workers; it is tried again later");
        }
    }

    /** What the kernel is known to lack. Never blocks. */
    List<SickNeighbour> faults() {
        return SandboxTrial.OF_THIS_PROCESS
                .result()
                .filter(_ -> isWanted())
                .flatMap(Confinement::missing)
                .map(it -> List.of(new SickNeighbour(SickNeighbour.Kind.NO_SANDBOX, it)))
                .orElse(List.of());
    }
}
