package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import io.culver.model.Neighbour;
import io.culver.runtime.TokenBucket;
import io.culver.runtime.Waits;
import io.culver.runtime.WritePermit;
import io.culver.storage.Compaction;
import io.culver.storage.StorageLimit;
import io.culver.storage.StoreLayout;
import io.culver.storage.StoreRisk;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes statements and waits for their results, at most until a deadline. Thread-safe. */
public final class CqlClient implements AutoCloseable {
    /** Concurrent statements of one call. */
    private static final int PARALLEL_MAX = 8;

    /** Tolerance for late timeouts of the driver. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    /** How often an unanswered commit checks for unresponsive nodes. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    /** Time between warnings during an outage, which affects thousands of statements. */
    private static final Duration BETWEEN_WARNINGS = Duration.ofSeconds(5);

    private static final String LOG_TABLE =
            """
            SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = 'account_log'
            """;

    private static final Logger log = LoggerFactory.getLogger(CqlClient.class);

    private final TokenBucket warnings = TokenBucket.oncePer(BETWEEN_WARNINGS, System::nanoTime);
    private final CqlSession session;
    private final UnresponsiveNodesLast nodes;
    private final Duration deadline;
    private final Supplier<List<StoreRisk>> risks;
    private final SlowCluster slow = new SlowCluster(System::nanoTime, this::probe);

    private volatile Optional<NodeProbes> probes = Optional.empty();

    public CqlClient(CqlSession session, Duration requestTimeout) {
        this(session, requestTimeout, List::of);
    }

    CqlClient(CqlSession session, Duration requestTimeout, Supplier<List<StoreRisk>> risks) {
        this.risks = risks;
        this.session = session;
        this.nodes = UnresponsiveNodesLast.of(session);
        this.deadline = requestTimeout.plus(SLACK);
    }

    /** Reads a log that does not exist, each time from other replicas. */
    private CompletionStage<?> probe() {
        return session.executeAsync(
                SimpleStatement.newInstance(
                                "SELECT seq FROM account_log WHERE account_id = ? LIMIT 1",
                                new UUID(0, System.nanoTime()))
                        .setIdempotent(true));
    }

    /** Fails with {@code UNAVAILABLE}, and sends nothing, while the cluster is slow. */
    private CompletionStage<AsyncResultSet> send(Statement<?> statement) {
        if (!slow.allows()) {
            throw StorageLimit.SLOW_STORE.refusal();
        }
        return slow.timed(session.executeAsync(permitted(statement)));
    }

    /**
     * Asks the thread's {@link WritePermit}. The write gets its timestamp first: however late it
     * arrives, it loses against all that was written after the permit had ended.
     */
    private Statement<?> permitted(Statement<?> statement) {
        WritePermit permit = WritePermit.current();
        if (permit.equals(WritePermit.NONE) || !isWrite(statement)) {
            return statement;
        }
        long timestamp = timestamp();
        permit.require();
        permit.noteWrite();
        return statement.setQueryTimestamp(timestamp);
    }

    private static boolean isWrite(Statement<?> statement) {
        return statement instanceof BatchStatement
                || (statement instanceof BoundStatement bound
                        && !bound.getPreparedStatement().getQuery().startsWith("SELECT"));
    }

    /**
     * Probes the nodes from now on. Slow ones are passed over, and {@link #layout} has the delays.
     */
    public void startProbes() {
        probes = Optional.of(NodeProbes.start(session));
    }

    /** The nodes of all datacenters, as the driver knows them. Sends nothing. */
    public StoreLayout layout(String storeId, UUID randomId) {
        return new StoreLayout(
                StoreLayout.Kind.CASSANDRA,
                storeId,
                session.getMetadata().getNodes().values().stream().map(this::describe).toList(),
                probes.map(NodeProbes::storeLatency),
                Optional.of(randomId),
                risks.get());
    }

    /**
     * The keyspace, with the id of one of its tables. Nodes before 0.7 know their store only by
     * this.
     */
    public String readStoreId() {
        String keyspace = session.getKeyspace().orElseThrow().asInternal();
        Row table =
                Objects.requireNonNull(
                        Answers.execute(session, LOG_TABLE, keyspace).one(), LOG_TABLE);
        return "the keyspace %s (%s)".formatted(keyspace, table.getUuid("id"));
    }

    /**
     * What tells this store from all others, also where Cassandra derives the ids of tables from a
     * counter.
     */
    public UUID readRandomId() {
        var keyspace = new Keyspace(session.getKeyspace().orElseThrow().asInternal());
        return new HomeTable(session, keyspace).findOrCreateId();
    }

    static String addressOf(Node node) {
        return node.getEndPoint().resolve() instanceof InetSocketAddress it
                ? it.getHostString() + ":" + it.getPort()
                : node.getEndPoint().toString();
    }

    private StoreLayout.Node describe(Node node) {
        boolean isDown =
                node.getState() == NodeState.DOWN || node.getState() == NodeState.FORCED_DOWN;
        return new StoreLayout.Node(
                addressOf(node),
                Objects.toString(node.getDatacenter(), ""),
                Objects.toString(node.getRack(), ""),
                !isDown,
                probes.flatMap(it -> it.delayOf(node)),
                nodes.isPassedOver(node));
    }

    CqlSession session() {
        return session;
    }

    public Compaction compaction() {
        return new MailCompaction(session, session.getKeyspace().orElseThrow().asInternal());
    }

    public PreparedStatement prepare(String cql) {
        return Answers.prepare(session, cql);
    }

    public Optional<Row> row(Statement<?> statement) {
        return Optional.ofNullable(page(send(statement), deadline).one());
    }

    /** Returns all rows. The statement must limit their number. */
    public List<Row> rows(Statement<?> statement) {
        List<Row> rows = new ArrayList<>();
        forEachRow(send(statement), deadline, rows::add);
        return rows;
    }

    /** Passes the rows of a table, or of a range of its tokens, to a visitor, page by page. */
    public void scan(BoundStatement select, Consumer<Row> visitor) {
        forEachRow(beginScan(select), Connector.SCAN_TIMEOUT.plus(SLACK), visitor);
    }

    /** As {@link #scan}. Returns whether Cassandra has warned that it passed many tombstones. */
    public boolean scanQueue(BoundStatement select, Consumer<Row> visitor) {
        var hasWarned = new AtomicBoolean();
        forEachPage(
                beginScan(select),
                Connector.SCAN_TIMEOUT.plus(SLACK),
                page -> {
                    hasWarned.compareAndSet(
                            false,
                            page.getExecutionInfo().getWarnings().stream()
                                    .anyMatch(it -> it.contains("tombstone")));
                    page.currentPage().forEach(visitor);
                });
        return hasWarned.get();
    }

    private CompletionStage<AsyncResultSet> beginScan(BoundStatement select) {
        return session.executeAsync(
                select.setExecutionProfileName(Connector.SCAN).setIdempotent(true));
    }

    /**
     * A timestamp before this one. It is not ahead of this node's clock, as Paxos forgets a ballot
     * from the future after some hours.
     */
    public long timestampBefore(long written) {
        return Math.min(written - 1, timestamp());
    }

    /** A timestamp by this node's clock, in microseconds. */
    public long timestamp() {
        return session.getContext().getTimestampGenerator().next();
    }

    /**
     * Unconditional writes as one. If all have the same partition key, also in several tables,
     * Cassandra applies them as one mutation: they cost hardly more than one of them.
     */
    public static BatchStatement together(List<BoundStatement> writes) {
        return BatchStatement.newInstance(DefaultBatchType.UNLOGGED)
                .addAll(writes)
                .setIdempotent(true);
    }

    /** Executes statements, a few concurrently, and returns the rows of all. */
    @CanIgnoreReturnValue
    public List<Row> all(List<? extends Statement<?>> statements) {
        List<Row> rows = new ArrayList<>();
        for (int from = 0; from < statements.size(); from += PARALLEL_MAX) {
            int to = Math.min(from + PARALLEL_MAX, statements.size());
            List<CompletionStage<AsyncResultSet>> underWay = new ArrayList<>();
            for (Statement<?> statement : statements.subList(from, to)) {
                underWay.add(send(statement));
            }
            underWay.forEach(answer -> forEachRow(answer, deadline, rows::add));
        }
        return rows;
    }

    private void forEachRow(
            CompletionStage<AsyncResultSet> answer, Duration patience, Consumer<Row> visitor) {
        forEachPage(answer, patience, page -> page.currentPage().forEach(visitor));
    }

    private void forEachPage(
            CompletionStage<AsyncResultSet> answer,
            Duration patience,
            Consumer<AsyncResultSet> visitor) {
        AsyncResultSet page = page(answer, patience);
        visitor.accept(page);
        while (page.hasMorePages()) {
            page = page(page.fetchNextPage(), patience);
            visitor.accept(page);
        }
    }

    /**
     * Executes a conditional write that has a {@link WriteDeadline}. Under a {@link WritePermit},
     * it begins within {@link WriteDeadline#WINDOW} or never. One that has begun can be completed
     * later, by a serial read or a repair, but not after a later write of its partition. The
     * deadline is by the clock of the coordinator, so no other clock matters.
     */
    public CasOutcome conditionallyInTime(BoundStatement write) {
        if (WritePermit.current().equals(WritePermit.NONE)) {
            return conditionally(write.setLong(WriteDeadline.VARIABLE, Long.MAX_VALUE));
        }
        AsyncResultSet clock;
        try {
            clock =
                    page(
                            send(
                                    SimpleStatement.newInstance(WriteDeadline.CLOCK)
                                            .setIdempotent(true)),
                            deadline);
        } catch (MailException _) {
            return CasOutcome.NOT_DONE;
        }
        long end = Objects.requireNonNull(clock.one()).getLong(0) + WriteDeadline.WINDOW.toMillis();
        Node coordinator = clock.getExecutionInfo().getCoordinator();
        return conditionally(
                write.setLong(WriteDeadline.VARIABLE, end).setNode(coordinator),
                WriteDeadline.WINDOW);
    }

    /** Executes a conditional write, without retries. */
    public CasOutcome conditionally(Statement<?> write) {
        return conditionally(write, Duration.ZERO);
    }

    private CasOutcome conditionally(Statement<?> write, Duration afterLostConnection) {
        if (!slow.allows()) {
            return CasOutcome.NOT_DONE;
        }
        WritePermit permit = WritePermit.current();
        permit.require();
        CompletionStage<AsyncResultSet> answer = slow.timed(session.executeAsync(write));
        CasOutcome outcome = outcome(() -> awaitWrite(answer, afterLostConnection));
        if (outcome == CasOutcome.APPLIED || outcome == CasOutcome.UNKNOWN) {
            permit.noteWrite();
        }
        return outcome;
    }

    /**
     * Executes a conditional write like {@link #conditionally}. But if a node hangs, which may be
     * the coordinator of the write, the outcome is reported as unknown after a second. The caller
     * then sends the same write again, which another node receives.
     */
    public CasOutcome conditionallyUnlessUnresponsive(Statement<?> write) {
        CompletionStage<AsyncResultSet> answer = send(write);
        long sent = System.nanoTime();
        return outcome(() -> awaitUnlessUnresponsive(answer, sent));
    }

    /**
     * A write can still arrive over a connection that was given up. So that failure is reported
     * later.
     */
    private AsyncResultSet awaitWrite(
            CompletionStage<AsyncResultSet> answer, Duration afterLostConnection)
            throws ExecutionException, TimeoutException {
        long end = System.nanoTime() + afterLostConnection.toNanos();
        try {
            return await(answer, deadline);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ClosedConnectionException
                    || e.getCause() instanceof HeartbeatException) {
                Waits.pauseUntil(end);
            }
            throw e;
        }
    }

    private CasOutcome outcome(Answer answer) {
        try {
            boolean isApplied = answer.await().wasApplied();
            return isApplied ? CasOutcome.APPLIED : CasOutcome.NOT_APPLIED;
        } catch (TimeoutException e) {
            return CasOutcome.UNKNOWN;
        } catch (ExecutionException e) {
            CasOutcome outcome = CasOutcome.of(e.getCause());
            if (outcome == CasOutcome.NOT_DONE) {
                warn(e.getCause());
            } else {
                log.atDebug().setCause(e).log("Conditional write failed");
            }
            return outcome;
        }
    }

    private AsyncResultSet page(CompletionStage<AsyncResultSet> answer, Duration patience) {
        try {
            return await(answer, patience);
        } catch (TimeoutException e) {
            throw unavailable();
        } catch (ExecutionException e) {
            warn(e.getCause());
            throw unavailable();
        }
    }

    private void warn(@Nullable Throwable cause) {
        // All statements were prepared at the start, so their CQL is valid. What is refused now
        // lacks a permission, which may be on a node that is down, or exceeds a guardrail.
        if (cause instanceof QueryValidationException refusal) {
            log.atWarn()
                    .addKeyValue("reason", refusal.getMessage())
                    .log("Cassandra refuses a statement");
            return;
        }
        if (cause instanceof WrongAnswerException) {
            return; // logged where it was found
        }
        if (warnings.tryTake(1)) {
            log.atWarn().setCause(cause).log("Cassandra does not answer");
        } else {
            log.atDebug().setCause(cause).log("Cassandra does not answer");
        }
    }

    /** An answer that does not fit its statement fails like one that has never arrived. */
    private static AsyncResultSet await(CompletionStage<AsyncResultSet> answer, Duration patience)
            throws ExecutionException, TimeoutException {
        try {
            AsyncResultSet page =
                    answer.toCompletableFuture().get(patience.toMillis(), TimeUnit.MILLISECONDS);
            Answers.requireFit(page);
            return page;
        } catch (WrongAnswerException wrong) {
            log.atWarn()
                    .addKeyValue("reason", wrong.getMessage())
                    .log("Cassandra has sent the answer of another statement; check its release");
            throw new ExecutionException(wrong);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("interrupted");
        }
    }

    private AsyncResultSet awaitUnlessUnresponsive(
            CompletionStage<AsyncResultSet> answer, long sent)
            throws ExecutionException, TimeoutException {
        long waited = 0;
        while (waited < deadline.toNanos()) {
            try {
                return await(answer, CHECK_INTERVAL);
            } catch (TimeoutException e) {
                boolean isAnyUnresponsive = nodes.isAnyUnresponsive(); // must be checked regularly
                waited = System.nanoTime() - sent;
                if (isAnyUnresponsive
                        && waited >= UnresponsiveNodesLast.UNRESPONSIVE_AFTER.toNanos()) {
                    throw e;
                }
            }
        }
        throw new TimeoutException();
    }

    public static MailException unavailable() {
        return Neighbour.STORE.failure();
    }

    @Override
    public void close() {
        session.close();
    }

    /** A pending result. */
    private interface Answer {
        AsyncResultSet await() throws ExecutionException, TimeoutException;
    }
}
