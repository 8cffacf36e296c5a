package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.culver.storage.StoreRisk;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.instrumentation.cassandra.v4_4.CassandraTelemetry;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Opens Culver's keyspace in a Cassandra cluster. */
public final class CassandraCluster {

    private CassandraCluster() {}

    /**
     * Connects, checks that the cluster guarantees what the store relies on, and creates or
     * upgrades the keyspace.
     *
     * @param telemetry gets a span for each statement
     * @param meters get the number of {@link UnsupportedNodes}
     * @param tables prepares the statements of a store, which closes the client when it is closed
     * @throws UnreachableStoreException if the cluster does not answer within about 15 seconds
     * @throws UnusableStoreException if it refuses the login, has no such data centre, or is not
     *     configured as the store needs it
     */
    public static <T> T open(
            CassandraConfig config,
            OpenTelemetry telemetry,
            MeterRegistry meters,
            Function<CqlClient, T> tables) {
        return open(config, Optional.empty(), telemetry, meters, tables);
    }

    /**
     * Creates the keyspace for a backup, or opens it again. No other process can use it until
     * {@link ClusterSurvey#finishRestore}. Fails as {@link #open}.
     */
    public static <T> T openToRestore(
            CassandraConfig config, UUID backup, Function<CqlClient, T> tables) {
        return open(
                config,
                Optional.of(backup),
                OpenTelemetry.noop(),
                new SimpleMeterRegistry(),
                tables);
    }

    /** Opens an existing keyspace that others may serve. Neither checks nor upgrades it. */
    public static <T> T openToRead(CassandraConfig config, Function<CqlClient, T> tables) {
        CqlSession session = new Connector(config).connectToKeyspace(new UnsupportedNodes(config));
        try {
            return tables.apply(new CqlClient(session, config.requestTimeout(), List::of));
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    private static <T> T open(
            CassandraConfig config,
            Optional<UUID> restored,
            OpenTelemetry telemetry,
            MeterRegistry meters,
            Function<CqlClient, T> tables) {

        var connector = new Connector(config);
        try (CqlSession session = connector.connectToChangeTheSchema()) {
            var checks = new StartupChecks(session, config);
            checks.checkNodes(restored.isPresent());
            new SchemaMigrator(session, config).migrate(restored);
            checks.checkTables();
            checks.checkHome();
            checks.watchReplicas(meters);
        } catch (DriverException e) {
            throw new StartFailure(config, e).whileOpening();
        }
        var unsupported = new UnsupportedNodes(config);
        CqlSession session =
                CassandraTelemetry.create(telemetry).wrap(connector.connectToKeyspace(unsupported));
        try {
            var racks = new VitalRacks(session, config);
            Supplier<List<StoreRisk>> risks =
                    () ->
                            Stream.concat(unsupported.risks().stream(), racks.find().stream())
                                    .toList();
            T store = tables.apply(new CqlClient(session, config.requestTimeout(), risks));
            Gauge.builder("culver_cassandra_unfit_nodes", unsupported, UnsupportedNodes::count)
                    .strongReference(true)
                    .register(meters);
            return store;
        } catch (RuntimeException e) {
            session.close();
            // The session with telemetry is a proxy, which wraps the driver's exceptions.
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof DriverException) {
                    throw new StartFailure(config, cause).whileOpening();
                }
            }
            throw e;
        }
    }
}
