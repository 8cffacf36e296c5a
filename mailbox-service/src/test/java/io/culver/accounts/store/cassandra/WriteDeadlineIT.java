package io.culver.accounts.store.cassandra;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.servererrors.FunctionFailureException;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.SharedCassandra;
import io.culver.storage.cassandra.WriteDeadline;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A write that is held up on its way to Cassandra, as by a paused node. */
class WriteDeadlineIT {
    private static final WritePermit OPERATION = new WritePermit(() -> {}, () -> {});

    private final List<BoundStatement> held = new ArrayList<>();
    private final AccountId user = new AccountId(UUID.randomUUID());
    private final SharingRecords.Owner owner =
            new SharingRecords.Owner(new AccountId(UUID.randomUUID()), new LoginName("ada"));
    private final Registry.Row row =
            new Registry.Row(user.toString(), "row", Octets.wrap(new byte[] {1}));

    @Test
    void changesNothingAfterItsDeadline() {
        CassandraConfig config = SharedCassandra.config("account_names");
        SharedCassandra.open(config).close();
        try (CqlSession session = SharedCassandra.connect(config)) {
            var direct = new CqlClient(session, Duration.ofSeconds(30));
            var holding = new CqlClient(holdingWrites(session), Duration.ofSeconds(30));
            var sharing = new SharedWithTable(direct);
            var registry = new RegistryTable(direct);
            var credentials = new CredentialTable(direct);
            var logins = new LoginTable(direct);
            var name = new LoginName(user.value() + "@example.org");
            var login =
                    new LoginTable.Keyed(
                            name, new DirectoryEntry(name, user, new PasswordHash("$x$")));
            OPERATION.run(() -> assertTrue(registry.add(row)));

            hold(() -> new RegistryTable(holding).delete(row));
            hold(() -> new SharedWithTable(holding).put(user, owner));
            hold(() ->
                    new CredentialTable(holding)
                            .add(user, new StoredCredential("id", row.value())));
            hold(() -> new LoginTable(holding).insert(login).isApplied());
            hold(() ->
                    new DeletedAccountTable(holding)
                            .write(new Deletion(login.entry(), Instant.EPOCH)));
            long last = held.getLast().getLong(WriteDeadline.VARIABLE);
            eventually(() -> clockOf(session) > last);

            assertEquals(5, held.size());
            held.forEach(
                    it -> assertThrows(FunctionFailureException.class, () -> session.execute(it)));
            assertEquals(Optional.of(row), registry.find(row.section(), row.name()));
            assertEquals(Optional.empty(), sharing.find(user, owner.account()));
            assertEquals(List.of(), credentials.list(user));
            assertEquals(Optional.empty(), logins.select(name, ConsistencyLevel.LOCAL_SERIAL));
            assertEquals(Optional.empty(), new DeletedAccountTable(direct).find(user));

            // Only the deadline has stopped them.
            held.forEach(it ->
                    assertTrue(
                            session.execute(it.setLong(WriteDeadline.VARIABLE, Long.MAX_VALUE))
                                    .wasApplied()));
        }
    }

    private static void hold(Runnable write) {
        MailException failure = assertThrows(MailException.class, () -> OPERATION.run(write));
        assertEquals(MailError.OUTCOME_UNKNOWN, failure.error());
    }

    private static long clockOf(CqlSession session) {
        return session.execute("SELECT toUnixTimestamp(now()) FROM system.local")
                .all()
                .getFirst()
                .getLong(0);
    }

    private CqlSession holdingWrites(CqlSession session) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().equals("executeAsync")
                            && arguments[0] instanceof BoundStatement write) {
                        held.add(write);
                        return CompletableFuture.failedFuture(new DriverTimeoutException("held"));
                    }
                    return method.invoke(session, arguments);
                };
        return (CqlSession)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {CqlSession.class}, handler);
    }
}
