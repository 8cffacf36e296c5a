package io.culver.standalone.command;

import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.EnvironmentVariables;
import io.culver.standalone.server.Stores;
import io.culver.storage.cassandra.CassandraConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option by which a command that calls Cassandra itself finds it. */
final class ClusterOption {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The configuration file of a mailbox node, which names Cassandra.")
    private @Nullable Path file;

    Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    /** Absent unless the file or environment variables make Cassandra the store. */
    Optional<CassandraConfig> find() throws IOException {
        Map<String, Object> values = new HashMap<>();
        if (file != null) {
            values.putAll(ConfigFile.read(file));
        }
        values.putAll(EnvironmentVariables.keys(System.getenv()));
        return Stores.cassandra(values);
    }

    CassandraConfig require() throws IOException {
        return find().orElseThrow(() ->
                new ConfigurationException(
                        "this is for Cassandra: give --config a file with culver.store: cassandra"));
    }
}
