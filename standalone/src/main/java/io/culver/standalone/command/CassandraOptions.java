package io.culver.standalone.command;

import io.culver.standalone.backup.CassandraProgram;
import io.culver.standalone.backup.LaterKeys;
import io.culver.standalone.backup.SharedStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that starts a temporary Cassandra, to read a cluster's backup. */
final class CassandraOptions {
    @Option(
            names = "--cassandra",
            paramLabel = "DIR",
            defaultValue = "${env:CASSANDRA_HOME:-/usr/share/cassandra}",
            description =
                    "Where Cassandra is installed, which reads the backup (default: ${DEFAULT-VALUE}).")
    private Path cassandra = Path.of("");

    @Option(
            names = "--cassandra-java",
            paramLabel = "PROGRAM",
            description = "The Java that it runs on (default: ${DEFAULT-VALUE}).")
    private String java = "java";

    CassandraProgram program() {
        return new CassandraProgram(cassandra, java);
    }

    /**
     * @param backup the value of {@code --keys-from}
     */
    Optional<LaterKeys.Source> keysFrom(@Nullable Path backup, BackupProgress progress)
            throws IOException {
        return backup == null
                ? Optional.empty()
                : Optional.of(
                        new LaterKeys.Source(
                                new SharedStorage(backup, progress).newestOrItself(), program()));
    }
}
