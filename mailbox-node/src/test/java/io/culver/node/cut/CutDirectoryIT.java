package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.RequestThrottlingException;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.Statement;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.node.feature.standby.Hook;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.SharedCassandra;
import io.culver.storage.cassandra.WriteDeadline;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The scenes of the directory on Cassandra, where one call of a port is several statements. A
 * paused node's statement has passed its permit here, so it arrives however late.
 */
class CutDirectoryIT {
    private static final Pattern TABLE = Pattern.compile("(?:FROM|INTO|UPDATE)\\s+(\\w+)");

    /** The tables that are not keyed by random ids. */
    private static final List<String> NAMED =
            List.of("login", "account_name", "deleted_account", "registry", "shared_with");

    private static CqlSession session;
    private static Stores.Opened opened;
    private static volatile Knife knife = new Knife();

    @TempDir Path folder;

    @BeforeAll
    static void connect() {
        CassandraConfig config = SharedCassandra.config("cut_directory");
        SharedCassandra.open(config).close();
        session = SharedCassandra.connect(config);
        opened =
                new Stores.Opened(
                        storeOn(session),
                        storeOn(
                                Hook.before(
                                        CqlSession.class, session, () -> CutDirectoryIT::send)));
    }

    private static Store storeOn(CqlSession connection) {
        return CassandraStore.storeOn(
                new CqlClient(connection, Duration.ofSeconds(30)), EncryptionConfig.NONE);
    }

    @AfterAll
    static void close() {
        session.close();
    }

    private static Optional<Object> send(
            String method, List<Object> arguments, Supplier<Optional<Object>> call) {
        if (!method.endsWith("executeAsync")) {
            return call.get();
        }
        String name = nameOf((Statement<?>) arguments.getFirst());
        Knife present = knife;
        boolean wasPausedBefore = present.wasPaused();
        Optional<Fault> met = present.meet(name, !name.startsWith("SELECT"));
        if (!wasPausedBefore
                && present.wasPaused()
                && arguments.getFirst() instanceof BoundStatement held
                && held.getPreparedStatement()
                        .getVariableDefinitions()
                        .contains(WriteDeadline.VARIABLE)) {
            return Optional.of(session.executeAsync(aged(held)));
        }
        if (met.isEmpty()) {
            return call.get();
        }
        if (met.get() != Fault.UNKNOWN) {
            return Optional.of(
                    CompletableFuture.failedFuture(new RequestThrottlingException("refused")));
        }
        var _ = ((CompletionStage<?>) call.get().orElseThrow()).toCompletableFuture().join();
        return Optional.of(CompletableFuture.failedFuture(new DriverTimeoutException("unknown")));
    }

    /**
     * Only the clock of the scene has advanced during a pause. This does the same for Cassandra's.
     */
    private static BoundStatement aged(BoundStatement held) {
        long deadline = held.getLong(WriteDeadline.VARIABLE);
        return held.setLong(WriteDeadline.VARIABLE, deadline - IntentLimits.ABANDONED.toMillis());
    }

    private static String nameOf(Statement<?> statement) {
        if (statement instanceof BatchStatement batch) {
            return nameOf(batch.iterator().next());
        }
        String query =
                statement instanceof BoundStatement it
                        ? it.getPreparedStatement().getQuery()
                        : "SELECT";
        return query.substring(0, 6)
                + " "
                + TABLE.matcher(query).results().map(it -> it.group(1)).findFirst().orElse("");
    }

    private static Stores.Opened emptied(Knife next) {
        for (String table : NAMED) {
            String key =
                    session.execute("SELECT * FROM %s LIMIT 1".formatted(table))
                            .getColumnDefinitions()
                            .get(0)
                            .getName()
                            .asCql(true);
            for (Row row : session.execute("SELECT DISTINCT %s FROM %s".formatted(key, table))) {
                session.execute(
                        "DELETE FROM %s WHERE %s = ?".formatted(table, key),
                        Objects.requireNonNull(row.getObject(0)));
            }
        }
        knife = next;
        return opened;
    }

    @Proof
    @TestFactory
    Stream<DynamicTest> eachIsCutAtEachStatement() {
        return CutOperationsTest.tests(
                AccountScenes.directory(), CutDirectoryIT::emptied, folder, !ProofSize.isFull());
    }

    /** The deletion was sent in time, and arrives when another node has restored the account. */
    @ParameterizedTest
    @ValueSource(strings = {"DELETE message_meta", "DELETE blob_chunk", "DELETE account_object"})
    void aLateDeletionSparesWhatALaterAttemptHasWritten(String statement) {
        IntentScenes.unpackPastAPausedAttempt(CutDirectoryIT::emptied, folder, statement);
    }

    @Test
    void aLateRemovalOfItsNameSparesAnUndeletedAccount() {
        try (var world = new World(CutDirectoryIT::emptied, folder, Set.of())) {
            FutureTask<String> first =
                    IntentScenes.pause(world, "account delete {account:$ada}", "DELETE login");
            world.clock.advance(IntentLimits.ABANDONED);
            DirectorySlice.ALL.forEach(world.accounts().intents()::finishAbandoned);
            assertEquals(Optional.empty(), world.store.accounts().directory().find(World.ADA));
            world.run("account undelete {account:$ada}");

            world.knife.wake();
            assertThrows(ExecutionException.class, first::get);

            assertEquals(
                    Optional.empty(), world.store.accounts().directory().findDeletion(world.ada));
            assertEquals(
                    2,
                    World.parse(world.run(world.second, "account verify {account:$ada}"))
                            .path("messages")
                            .asInt());
        }
    }
}
