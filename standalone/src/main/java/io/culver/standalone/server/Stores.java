package io.culver.standalone.server;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.DataSize;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.NodeCatalogue;
import io.culver.standalone.config.CassandraSettings;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.EncryptionSettings;
import io.culver.standalone.config.Settings;
import io.culver.standalone.config.StoreKind;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.cassandra.AcceptedRisks;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.embedded.EmbeddedConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens the store that {@code culver.store} names. */
public final class Stores {
    private Stores() {}

    /** Checks the settings of the store without opening it. */
    static void check(Settings settings) {
        var _ = scrubInterval(settings);
        if (StoreKind.parse(settings.server().store()) == StoreKind.CASSANDRA) {
            var _ = cassandra(settings);
        }
    }

    /** How to reach Cassandra, if this configuration has it as the store. */
    public static Optional<CassandraConfig> cassandra(Map<String, Object> values) {
        if (!values.containsKey("culver.store")) {
            return Optional.empty(); // without the time that reading all settings takes
        }
        try (Settings settings = Settings.of(values)) {
            return cassandra(settings);
        }
    }

    static Optional<CassandraConfig> cassandra(Settings settings) {
        return cassandra(settings, !UpgradeSigns.of(settings).isKnownAsFinalized());
    }

    static Optional<CassandraConfig> cassandra(Settings settings, boolean mayBeUpgrading) {
        return StoreKind.parse(settings.server().store()) == StoreKind.CASSANDRA
                ? Optional.of(
                        config(
                                settings.cassandra(),
                                PlainPeers.rule(settings, Clock.systemUTC()),
                                mayBeUpgrading))
                : Optional.empty();
    }

    /** Reads the master keys, if this configuration has any. */
    public static EncryptionConfig encryption(Settings settings, Clock clock) {
        EncryptionSettings own = settings.encryption();
        var keys = new MasterKeys(() -> KeyFiles.read(MasterKeys.SETTING, own.masterKeys()));
        if (keys.isEmpty() && (own.requiresKeys() || !own.masterKeys().isEmpty())) {
            throw new ConfigurationException(
                    MasterKeys.SETTING
                            + (own.masterKeys().isEmpty()
                                    ? " must be set for culver.mailbox.encrypt-new-store"
                                    : ": " + own.masterKeys() + " is empty, or has only comments"));
        }
        if (own.delay().isNegative()) {
            throw new ConfigurationException(
                    "culver.cassandra.encryption-delay is " + own.delay() + ": give 0s or more");
        }
        // The backup of an embedded store is of one moment.
        boolean isCassandra = StoreKind.parse(settings.server().store()) == StoreKind.CASSANDRA;
        return new EncryptionConfig(
                keys,
                NodeCatalogue.ALL.sections(),
                isCassandra ? own.delay() : Duration.ZERO,
                clock,
                new SecureRandom());
    }

    static Store open(
            Settings settings,
            PrivateNetworks networks,
            Clock clock,
            OpenTelemetry telemetry,
            MeterRegistry meters) {
        EncryptionConfig encryption = encryption(settings, clock);
        return switch (StoreKind.parse(settings.server().store())) {
            case EMBEDDED -> embedded(settings, encryption);
            case CASSANDRA -> {
                UpgradeSigns signs = UpgradeSigns.of(settings);
                CassandraConfig config =
                        config(
                                settings.cassandra(),
                                networks,
                                signs.mayBeUpgrading(System.getenv()));
                networks.onFinalized(signs::noteFinalized);
                if (settings.cassandra().awaitRestore()) {
                    var _ = StoreWait.open(() -> requireRestored(config));
                }
                yield StoreWait.open(
                        () -> CassandraStore.openToServe(config, encryption, telemetry, meters));
            }
            case MEMORY -> MemoryStore.open(encryption);
        };
    }

    /**
     * A restore marks the keyspace before it records any version, so the versions are read first.
     */
    private static CassandraConfig requireRestored(CassandraConfig config) {
        try (var cluster = new ClusterSurvey(config)) {
            if (cluster.schemaVersions().isEmpty() || cluster.restoring().isPresent()) {
                throw new UnreachableStoreException(
                        "culver.cassandra.await-restore is on, and keyspace %s is not restored yet"
                                .formatted(config.keyspace()));
            }
            return config;
        }
    }

    private static Store embedded(Settings settings, EncryptionConfig encryption) {
        DataSize cache = DataSize.ofMebibytes(settings.embedded().cacheMebibytes());
        Path folder = Path.of(settings.server().data()).resolve("store");
        EmbeddedConfig defaults = EmbeddedConfig.in(folder);
        return EmbeddedStore.open(
                new EmbeddedConfig(folder, cache, defaults.writeBuffers(), scrubInterval(settings)),
                encryption);
    }

    private static Duration scrubInterval(Settings settings) {
        Duration interval = settings.embedded().scrubInterval();
        if (interval.isNegative()) {
            throw new ConfigurationException(
                    "culver.embedded.scrub-interval is " + interval + ": give 0s or more");
        }
        return interval;
    }

    static List<InetSocketAddress> contactPoints(CassandraSettings settings) {
        return Stream.of(settings.contactPoints().split(",", -1))
                .map(it -> Addresses.parseHost("culver.cassandra.contact-points", it.strip()))
                .toList();
    }

    private static CassandraConfig config(
            CassandraSettings settings, PrivateNetworks networks, boolean mayBeUpgrading) {
        List<InetSocketAddress> contactPoints = contactPoints(settings);
        try {
            return CassandraConfig.of(contactPoints, settings.datacenter())
                    .withKeyspace(settings.keyspace(), settings.replicationFactor())
                    .with(
                            CassandraAccessFiles.access(settings, networks, mayBeUpgrading),
                            new AcceptedRisks(
                                    settings.allowSeveralDatacenters(),
                                    settings.allowPeriodicSync()));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException("culver.cassandra: " + e.getMessage(), e);
        }
    }
}
