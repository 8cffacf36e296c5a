package io.culver.standalone.command;

import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.EnvironmentVariables;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.Buckets;
import io.culver.standalone.server.Stores;
import io.culver.storage.cassandra.CassandraConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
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
            converter = StandardStreams.Input.class,
            description = "The configuration file of a mailbox node, which names Cassandra.")
    private @Nullable Path file;

    Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    /** Absent unless the file or environment variables make Cassandra the store. */
    Optional<CassandraConfig> find() throws IOException {
        return Stores.cassandra(values());
    }

    /** Absent unless they name a bucket. The caller closes the buckets. */
    Optional<ObjectsConfig> objects() throws IOException {
        try (Settings settings = Settings.of(values())) {
            return Buckets.open(settings.objects(), Clock.systemUTC());
        }
    }

    EncryptionConfig encryption() throws IOException {
        try (Settings settings = Settings.of(values())) {
            return Stores.encryption(settings, Clock.systemUTC());
        }
    }

    /** The data directory of the configuration. */
    Path data() throws IOException {
        return Path.of(
                String.valueOf(
                        values().getOrDefault(
                                        "culver.data", ConfigFile.defaults().get("culver.data"))));
    }

    private Map<String, Object> values() throws IOException {
        return values(file);
    }

    /** The keys of a configuration file, if one is given, and of the environment. */
    static Map<String, Object> values(@Nullable Path file) throws IOException {
        Map<String, Object> values = new HashMap<>();
        if (file != null) {
            values.putAll(ConfigFile.read(file));
        }
        values.putAll(EnvironmentVariables.keys(System.getenv()));
        return values;
    }

    /** A new keyspace tolerates no node outside the private networks, so none is asked. */
    CassandraConfig requireNew() throws IOException {
        CassandraConfig config = require();
        config.access().networks().learn(true);
        return config;
    }

    CassandraConfig require() throws IOException {
        return find().orElseThrow(() ->
                new ConfigurationException(
                        "this is for Cassandra: give --config a file with culver.store: cassandra"));
    }
}
