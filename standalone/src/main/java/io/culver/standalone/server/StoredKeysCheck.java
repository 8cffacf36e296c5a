package io.culver.standalone.server;

import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.admin.encryption.EncryptionStart;
import io.culver.node.admin.keys.KeyFile;
import io.culver.node.admin.keys.KeyRecord;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Settings;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Compares the keys of a configuration with those that its Cassandra keyspace needs, and checks the
 * nodes as a start does. Changes nothing there, not even the schema.
 */
public final class StoredKeysCheck {
    /** A network policy can take seconds to let a new pod through. */
    private static final int ATTEMPTS = 3;

    private static final Duration PAUSE = Duration.ofSeconds(2);

    private StoredKeysCheck() {}

    /**
     * Returns what it has found. A Cassandra that is away is no failure: the new configuration may
     * be meant to end that.
     *
     * @throws ConfigurationException if a key is missing
     * @throws io.culver.storage.UnusableStoreException if a start would refuse the nodes
     */
    public static String run(Map<String, Object> values) throws InterruptedException {
        try (Settings settings = Settings.of(values)) {
            CassandraConfig config =
                    Stores.cassandra(
                                    settings,
                                    UpgradeSigns.of(settings).mayBeUpgrading(System.getenv()))
                            .orElseThrow(() ->
                                    new ConfigurationException(
                                            "--with-store needs culver.store: cassandra"));
            for (int attempt = 1; ; attempt++) {
                try (var cluster = new ClusterSurvey(config)) {
                    requireAll(
                            KeyRecord.of(cluster.registryValue(KeyRecord.SECTION, KeyRecord.NAME)),
                            settings);
                    List<String> masters =
                            cluster.registryValue(KeyRows.CHAIN_SECTION, KeyRows.CHAIN)
                                    .map(it -> KeyCodec.decodeChain(it).needed())
                                    .orElse(List.of());
                    EncryptionStart.requireAll(
                            masters,
                            Stores.encryption(settings, Clock.systemUTC()).keys().inFile(),
                            "the store");
                    return "no key that the store has recorded is missing"
                            + describe(cluster.checkNodes(settings.cassandra().awaitRestore()))
                            + outsideNodes(config);
                } catch (UnreachableStoreException away) {
                    if (attempt == ATTEMPTS) {
                        return "the keys were NOT compared with the store, and its nodes were not checked: "
                                + away.getMessage();
                    }
                    Thread.sleep(PAUSE);
                }
            }
        }
    }

    private static String describe(List<String> faults) {
        if (faults.isEmpty()) {
            return "";
        }
        return "\nWARNING: "
                + String.join("\nWARNING: ", faults)
                + "\nCulver starts all the same, as the keyspace is not new. Until these faults are mended, 'cluster check' says DEGRADED, and the critical alert CulverCassandraUnfit fires";
    }

    /** Only now all nodes are known, and not just the contact points. */
    private static String outsideNodes(CassandraConfig config) {
        return config.access().networks().findings().stream()
                .map(it ->
                        "\nWARNING: %s is outside %s, and has no TLS"
                                .formatted(it.name(), PrivateNetworks.SETTING))
                .collect(Collectors.joining());
    }

    private static void requireAll(KeyRecord stored, Settings settings) {
        List<String> missing =
                new ArrayList<>(
                        missing(stored, KeyFile.CREDENTIALS, settings.mailbox().credentialKeys()));
        if (!settings.objects().first().bucket().isEmpty()) {
            missing.addAll(missing(stored, KeyFile.OBJECTS, settings.objects().keys()));
        }
        if (!missing.isEmpty()) {
            throw new ConfigurationException(
                    "the store needs keys that their files lack: %s. Add each as a further line of its file; if one is lost or no longer needed, run 'culver cluster forget-key FINGERPRINT'"
                            .formatted(String.join(", ", missing)));
        }
    }

    private static List<String> missing(KeyRecord stored, String setting, String file) {
        return stored.missing(setting, KeyFiles.read(setting, file));
    }
}
