package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.ProtocolVersion;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.metadata.NodeStateListener;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import com.datastax.oss.driver.internal.core.session.throttling.ConcurrencyLimitingRequestThrottler;
import com.datastax.oss.driver.internal.core.specex.NoSpeculativeExecutionPolicy;
import io.culver.model.Release;
import io.culver.model.privacy.NotPrivateException;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.cassandra.netty.GatedSessionBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Creates driver sessions with the settings that the store relies on. Fails with a one-line message
 * for operators.
 */
final class Connector {
    /** Time after which startup fails if no node answers. */
    private static final Duration CONNECT_DEADLINE = Duration.ofSeconds(15);

    /**
     * Longest pause between attempts to reconnect to a node. The driver's default of a minute would
     * prolong every outage.
     */
    private static final Duration RECONNECTION_MAX = Duration.ofSeconds(5);

    /**
     * Time after which the driver also sends an idempotent request to a second node, in case the
     * first one hangs or waits for a replica that died. Longer than usual response times of a busy
     * cluster, so as not to add to its load.
     */
    private static final Duration SPECULATIVE_DELAY = Duration.ofSeconds(1);

    private static final int TRIES = 2;

    /**
     * Statements under way; eight times as many may wait. A connection has room for all, and for
     * abandoned ones: the driver fails statements for which it has none.
     */
    private static final int AT_ONCE = 1024;

    /** The driver's profile for statements that read a whole table. */
    static final String SCAN = "scan";

    /**
     * Timeout for a page of a whole table, for which Cassandra may take ten seconds. It is not
     * requested a second time meanwhile, as it costs much.
     */
    static final Duration SCAN_TIMEOUT = Duration.ofSeconds(12);

    /** Time after which an idle connection is checked; the driver's default is 30 s. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /**
     * How often the list of nodes is read. The driver (4.19.3) follows only events. If it hears of
     * a replacement, but not that the dead node is gone, it keeps its old token map and routes
     * nothing to the new node.
     */
    private static final Duration NODE_REFRESH = Duration.ofSeconds(30);

    /**
     * In protocol version 5, a timeout of a conditional write also reports the number of
     * contentions. The driver (4.19.3) does not read that field, misinterprets it as the next
     * response and drops the connection, with the responses to all other requests.
     */
    static final ProtocolVersion PROTOCOL = ProtocolVersion.V4;

    private final CassandraConfig config;

    /** Whether a node was kept out for its address. */
    private volatile boolean hasRefused;

    Connector(CassandraConfig config) {
        this.config = config;
    }

    /**
     * A session without a keyspace, which may not exist yet. It does not track the schema, as each
     * change would wait a second for further ones.
     */
    CqlSession connectToChangeTheSchema() {
        if (!config.access().networks().knowsStage()) {
            Optional<CqlSession> session = connectToPrivateNodes();
            if (session.isPresent() && !hasRefused) {
                return session.get();
            }
            // Only the keyspace knows its stage. So if no contact point is private, one must be
            // asked all the same: it gets the login, but no mail.
            learnStage(session.orElseGet(this::connectToContactPoints));
        }
        return connect(builder(false, this::pass));
    }

    /** Empty if that fails, and a node was kept out that may be asked. */
    private Optional<CqlSession> connectToPrivateNodes() {
        try {
            return Optional.of(connect(builder(false, this::pass)));
        } catch (UnusableStoreException failure) {
            if (!hasRefused || !config.access().mayAskOutside()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private CqlSession connectToContactPoints() {
        List<InetAddress> points =
                ContactPoints.lookUp(config.contactPoints()).stream()
                        .map(InetSocketAddress::getAddress)
                        .toList();
        return connect(
                builder(
                        false,
                        node -> {
                            if (!points.contains(node)) {
                                pass(node);
                            }
                        }));
    }

    /**
     * Finds out whether nodes outside the private networks are still tolerated. A keyspace in use
     * can do without some of them; a new one is refused.
     */
    private void learnStage(CqlSession session) {
        try (session) {
            var versions = new SchemaVersionTable(session, new Keyspace(config.keyspace()));
            boolean isNew = !versions.isInUse();
            int mark = SchemaMigrator.markOf(Release.V0_8);
            config.access().networks().learn(isNew || versions.find(mark).isPresent());
            if (isNew) {
                session.getMetadata().getNodes().values().stream()
                        .filter(it -> config.localDatacenter().equals(it.getDatacenter()))
                        .forEach(config.access()::require);
            }
        } catch (DriverException e) {
            throw new StartFailure(config, e).whileOpening();
        }
    }

    private void pass(InetAddress node) throws NotPrivateException {
        try {
            config.access().requireNow(node);
        } catch (NotPrivateException e) {
            hasRefused = true;
            throw e;
        }
    }

    /**
     * The session for the life of the service.
     *
     * @param nodes is notified when nodes come up or go down
     */
    CqlSession connectToKeyspace(NodeStateListener nodes) {
        CqlSession session =
                connect(
                        builder(true, this::pass)
                                .withKeyspace(config.keyspace())
                                .addNodeStateListener(nodes));
        var driver = (InternalDriverContext) session.getContext();
        long period = NODE_REFRESH.toSeconds();
        // This executor ends with the session.
        ScheduledExecutorService executor = driver.getNettyOptions().adminEventExecutorGroup();
        var _ =
                executor.scheduleWithFixedDelay(
                        driver.getMetadataManager()::refreshNodes,
                        period,
                        period,
                        TimeUnit.SECONDS);
        return session;
    }

    private CqlSessionBuilder builder(boolean isFollowingSchema, GatedSessionBuilder.Gate gate) {
        CassandraAccess access = config.access();
        CqlSessionBuilder builder =
                new GatedSessionBuilder(gate)
                        .addContactPoints(ContactPoints.lookUp(config.contactPoints()))
                        .withLocalDatacenter(config.localDatacenter())
                        .withLocalDatacenter(SCAN, config.localDatacenter())
                        .withConfigLoader(options(isFollowingSchema));
        access.login().ifPresent(login -> builder.withAuthProvider(new CurrentPassword(login)));
        access.tls()
                .ifPresent(tls ->
                        builder.withSslEngineFactory(
                                new CurrentCertificates(tls, access.checksHosts())));
        return builder;
    }

    private DriverConfigLoader options(boolean isFollowingSchema) {
        return DriverConfigLoader.programmaticBuilder()
                .withString(DefaultDriverOption.SESSION_NAME, "culver")
                .withString(DefaultDriverOption.PROTOCOL_VERSION, PROTOCOL.name())
                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
                .withString(DefaultDriverOption.REQUEST_SERIAL_CONSISTENCY, "LOCAL_SERIAL")
                .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, false)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, config.requestTimeout())
                .withDuration(
                        DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, config.connectTimeout())
                .withDuration(
                        DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, config.connectTimeout())
                .withDuration(
                        DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, config.connectTimeout())
                .withClass(
                        DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS,
                        UnresponsiveNodesLast.class)
                .withClass(
                        DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS,
                        SpeculationUnlessBusy.class)
                .withClass(
                        DefaultDriverOption.REQUEST_THROTTLER_CLASS,
                        ConcurrencyLimitingRequestThrottler.class)
                .withInt(DefaultDriverOption.REQUEST_THROTTLER_MAX_CONCURRENT_REQUESTS, AT_ONCE)
                .withInt(DefaultDriverOption.REQUEST_THROTTLER_MAX_QUEUE_SIZE, 8 * AT_ONCE)
                .withInt(DefaultDriverOption.CONNECTION_MAX_REQUESTS, 2 * AT_ONCE)
                .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, TRIES)
                .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, SPECULATIVE_DELAY)
                .withDuration(DefaultDriverOption.HEARTBEAT_INTERVAL, HEARTBEAT)
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, RECONNECTION_MAX)
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, isFollowingSchema)
                // Of nodes that do not answer at the start, the store's caller logs one warning.
                .withBoolean(DefaultDriverOption.CONNECTION_WARN_INIT_ERROR, isFollowingSchema)
                .withClass(DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS, WriteTimestamps.class)
                .withClass(DefaultDriverOption.RETRY_POLICY_CLASS, IdempotentRetryPolicy.class)
                // A closing session has no requests, so there is nothing to wait for.
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .startProfile(SCAN)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, SCAN_TIMEOUT)
                .withClass(
                        DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS,
                        NoSpeculativeExecutionPolicy.class)
                .endProfile()
                .build();
    }

    private CqlSession connect(CqlSessionBuilder builder) {
        CompletableFuture<CqlSession> connecting = builder.buildAsync().toCompletableFuture();
        try {
            return connecting.get(CONNECT_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new StartFailure(config, e).whileConnecting();
        } catch (TimeoutException e) {
            closeWhenConnected(connecting);
            throw new StartFailure(config, e).whileConnecting();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            closeWhenConnected(connecting);
            throw new StartFailure(config, e).whileConnecting();
        }
    }

    private static void closeWhenConnected(CompletableFuture<CqlSession> connecting) {
        var _ = connecting.thenAccept(CqlSession::closeAsync);
    }
}
