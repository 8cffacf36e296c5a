package io.culver.standalone.server;

import io.culver.file.PrivateFiles;
import io.culver.node.frame.task.Heartbeats;
import io.culver.standalone.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a data directory shows of its keyspace's upgrade. The keyspace itself answers only after a
 * login, which outside the private networks would expose the password. ADR 0139
 */
record UpgradeSigns(Path data, String keyspace) {
    private static final Logger log = LoggerFactory.getLogger(UpgradeSigns.class);

    static UpgradeSigns of(Settings settings) {
        return new UpgradeSigns(Path.of(settings.server().data()), settings.cassandra().keyspace());
    }

    private Path note() {
        return data.resolve("finalized-" + keyspace);
    }

    /** For a command, which may run on a machine that has never had a node. */
    boolean isKnownAsFinalized() {
        return Files.exists(note());
    }

    /**
     * For a node. One that has never served is new, unless it is a pod, whose upgrade empties its
     * directory.
     */
    boolean mayBeUpgrading(Map<String, String> environment) {
        return !isKnownAsFinalized()
                && (Files.exists(data.resolve(Heartbeats.FILE))
                        || environment.containsKey("KUBERNETES_SERVICE_HOST"));
    }

    void noteFinalized() {
        try {
            if (!isKnownAsFinalized()) {
                PrivateFiles.createDirectories(data);
                PrivateFiles.write(note(), "");
            }
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .log(
                            "Finalized upgrade not noted in the data directory; the next start retries");
        }
    }
}
